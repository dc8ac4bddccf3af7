package io.claudeflow.swarm.documents.convert;

import static io.claudeflow.swarm.documents.convert.OfficeXml.all;
import static io.claudeflow.swarm.documents.convert.OfficeXml.ancestors;
import static io.claudeflow.swarm.documents.convert.OfficeXml.child;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/** Writes the numbers of paragraphs into the text of one part of a Word file. Tika then writes none of its own; bullets are left to it. */
final class WordNumbering {
    private static final Pattern PLACEHOLDER = Pattern.compile("%([1-9])");

    private final Consumer<String> warnings;
    private final Map<String, ListCounter> counters = new HashMap<>();
    /** The levels of numberings that have had a paragraph. An overridden start restarts the count only at the first one. */
    private final Set<String> begun = new HashSet<>();

    private WordNumbering(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    static void rewrite(Document xml, WordLists lists, Consumer<String> warnings) {
        var stories = new HashMap<String, WordNumbering>();
        for (var paragraph : all(xml, "p")) {
            lists.item(paragraph)
                    .ifPresent(item -> stories.computeIfAbsent(story(paragraph), _ -> new WordNumbering(warnings))
                            .number(paragraph, item));
        }
    }

    /** Text boxes count apart from the main text, and the file has each of them in two forms. */
    private static String story(Element paragraph) {
        return ancestors(paragraph).map(Element::getLocalName)
                .filter(name -> name.equals("txbxContent") || name.equals("Choice"))
                .collect(Collectors.joining());
    }

    private void number(Element paragraph, WordLists.Item item) {
        var label = isCounted(paragraph) ? nextLabel(item) : "";
        if (item.numbering().level(item.level()).format().equals("bullet")) {
            return;
        }
        WordXml.removeFromList(paragraph);
        if (!label.isBlank()) {
            WordXml.prepend(paragraph, label.strip() + " ");
        }
    }

    /** Word does not count a paragraph that is deleted or hidden, or that is only the break between two sections. */
    private static boolean isCounted(Element paragraph) {
        if (WordXml.isOn(paragraph, "pPr", "rPr", "del") || WordXml.isOn(paragraph, "pPr", "rPr", "moveFrom")) {
            return false;
        }
        boolean needsText = WordXml.isOn(paragraph, "pPr", "rPr", "vanish")
                || child(paragraph, "pPr", "sectPr").isPresent();
        return !needsText
                || all(paragraph, "t").stream().anyMatch(text -> !WordXml.isOn(text.getParentNode(), "rPr", "vanish"));
    }

    private String nextLabel(WordLists.Item item) {
        var numbering = item.numbering();
        var counter = counters.computeIfAbsent(numbering.definition(), _ -> new ListCounter());
        counter.advance(item.level(), numbering::start,
                deeper -> item.level() < numbering.level(deeper).restartAfter());
        if (begun.add(numbering.id() + "/" + item.level()) && numbering.startOverrides().containsKey(item.level())) {
            counter.set(item.level(), numbering.start(item.level()));
        }
        var own = numbering.level(item.level());
        return PLACEHOLDER.matcher(own.text()).replaceAll(placeholder -> {
            int level = Integer.parseInt(placeholder.group(1)) - 1;
            var format = numbering.level(level).format();
            return level > item.level()
                    ? ""
                    : Numerals.write(counter.number(level),
                            own.legal() && !format.matches("decimalZero|none") ? "decimal" : format, item.language(),
                            warnings);
        });
    }
}
