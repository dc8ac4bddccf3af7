package io.claudeflow.swarm.documents.convert;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.regex.Pattern;
import org.xml.sax.Attributes;
import org.xml.sax.helpers.DefaultHandler;

/** Writes the XHTML that Tika produces as Markdown, with its headings, lists, links and tables. */
final class MarkdownHandler extends DefaultHandler {
    /** Begins an item of a list whose text has its label already. Unicode reserves this character for the internal use of programs. */
    static final String OWN_LABEL = "\uFDD0";
    /** Fills what Tika would drop if it were empty. It is reserved too. */
    static final String NO_TEXT = "\uFDD1";

    private static final Pattern NOT_DISPLAYED = Pattern.compile("(?i)(^|;)\\s*display\\s*:\\s*none");
    private static final Pattern INVISIBLE = Pattern
            .compile("(?i)(^|;)\\s*(visibility\\s*:\\s*hidden|opacity\\s*:\\s*0(\\.0+)?\\s*(;|!|$))");

    private final SkippedContent skipped;
    private final Findings findings;
    /** The innermost open cell is first, and the document is last. */
    private final Deque<Cell> cells = new ArrayDeque<>();
    private final Deque<HtmlTable> tables = new ArrayDeque<>();
    private final Deque<Link> links = new ArrayDeque<>();
    /** For each open list the number of its next item, or 0 if it has no numbers. */
    private final Deque<Integer> lists = new ArrayDeque<>();
    /** HTML ignores line breaks in its text, whereas other formats mean them. */
    private final boolean html;
    /** What begins the next line that has text, such as the marks of a heading. */
    private String prefix = "";
    /** A superscript has begun, and has had no text yet. */
    private boolean raised;
    private int preformatted;
    private int unread;
    private int depth;
    /** The depth of the outermost open element that a browser does not show; 0: there is none. */
    private int hiddenFromDepth;
    private boolean hiddenMarked;
    /** The depth of the outermost open part of a table that a browser does not show; 0: there is none. */
    private int hiddenCellsFromDepth;
    private int slides;

    private record Cell(MarkdownText text, int columnSpan, int rowSpan) {}

    private record Link(String target, String title, int start) {}

    MarkdownHandler(SkippedContent skipped, boolean html, Findings findings) {
        this.findings = findings;
        this.skipped = skipped;
        this.html = html;
        cells.push(new Cell(new MarkdownText(), 1, 1));
    }

    String text() {
        return cells.getLast().text().toString();
    }

    private MarkdownText out() {
        return cells.getFirst().text();
    }

    @Override
    public void startElement(String uri, String name, String qualifiedName, Attributes attributes) {
        separate(name);
        depth++;
        if (html && hiddenFromDepth == 0 && isHidden(attributes) && !name.matches("img|input")) {
            if (!name.matches("t[rdh]|tbody|thead|tfoot")) {
                hiddenFromDepth = depth;
                if (attributes.getValue("hidden") == null
                        && !NOT_DISPLAYED.matcher(attribute(attributes, "style")).find()) {
                    findings.changed(ReadingChange.UNSHOWN_TEXT);
                }
            } else if (hiddenCellsFromDepth == 0) {
                hiddenCellsFromDepth = depth;
            }
        }
        switch (name) {
            case "head", "script", "style" -> unread++;
            case "option" -> write(attributes.getValue("selected") == null ? "" : "[selected] ");
            case "h1", "h2", "h3", "h4", "h5", "h6" -> prefix = "#".repeat(name.charAt(1) - '0') + " ";
            case "ul", "ol" -> lists.push(name.equals("ol") ? number(attributes, "start") : 0);
            case "li" -> beginItem(attributes);
            case "pre" -> preformatted++;
            case "a" ->
                links.push(new Link(attribute(attributes, "href"), attribute(attributes, "title"), out().length()));
            case "img" -> picture(attributes);
            case "div" -> beginSection(attribute(attributes, "class"));
            case "sup" -> beginSuperscript();
            case "s", "strike", "del" -> write("~~");
            case "input" -> input(attributes);
            case "table" -> {
                if (html) {
                    tables.forEach(HtmlTable::markNesting);
                }
                tables.push(new HtmlTable());
            }
            case "tr" -> tables.stream().findFirst().ifPresent(HtmlTable::beginRow);
            case "td", "th" ->
                cells.push(new Cell(new MarkdownText(), number(attributes, "colspan"), number(attributes, "rowspan")));
            default -> {
                // Its text is enough.
            }
        }
    }

    @Override
    public void endElement(String uri, String name, String qualifiedName) {
        switch (name) {
            case "head", "script", "style" -> unread--;
            case "h1", "h2", "h3", "h4", "h5", "h6", "li" -> prefix = "";
            case "ul", "ol" -> lists.poll();
            case "pre" -> preformatted--;
            case "sup" -> raised = false;
            case "a" -> endLink();
            case "s", "strike", "del" -> write("~~");
            case "table" -> endTable();
            case "tr" -> tables.stream().findFirst().ifPresent(HtmlTable::endRow);
            case "td", "th" -> endCell();
            default -> {
                // Its text is enough.
            }
        }
        if (depth == hiddenCellsFromDepth) {
            hiddenCellsFromDepth = 0;
        }
        if (depth-- == hiddenFromDepth) {
            if (hiddenMarked) {
                out().append("]");
            }
            hiddenFromDepth = 0;
            hiddenMarked = false;
        }
        separate(name);
    }

    private static boolean isHidden(Attributes attributes) {
        var style = attribute(attributes, "style");
        return attributes.getValue("hidden") != null || NOT_DISPLAYED.matcher(style).find()
                || INVISIBLE.matcher(style).find();
    }

    private void separate(String name) {
        switch (name) {
            case "p", "h1", "h2", "h3", "h4", "h5", "h6", "pre", "blockquote", "hr", "section", "article", "figure",
                    "ul", "ol", "dl" ->
                out().breakLine(lists.isEmpty() ? 2 : 1);
            case "div", "br", "li", "dt", "dd", "caption", "figcaption", "header", "footer", "nav", "aside", "address",
                    "summary", "option",
                    "fieldset", "legend", "form", "center" ->
                out().breakLine(1);
            case "button", "label", "select", "textarea" -> out().space();
            default -> {
                // It continues the line.
            }
        }
    }

    private void beginItem(Attributes attributes) {
        int next = lists.isEmpty() ? 0 : lists.pop();
        int number = next > 0 && attributes.getValue("value") != null ? number(attributes, "value") : next;
        prefix = "  ".repeat(lists.size()) + (number > 0 ? number + ". " : "- ");
        lists.push(number > 0 ? number + 1 : 0);
    }

    private void beginSuperscript() {
        if (html) {
            write("^");
        } else {
            raised = true;
        }
    }

    private void beginSection(String kind) {
        // Tika puts the text of a footnote inside the raised space that may stand before it.
        raised = false;
        if (!html && (kind.equals("slide-content") || kind.matches("(slide-)?notes(-content)?"))) {
            out().breakLine(2);
            write(kind.equals("slide-content") ? "## Slide " + ++slides : "### Notes");
            out().breakLine(2);
        }
    }

    private void picture(Attributes attributes) {
        var source = attribute(attributes, "src");
        // A cid names a part of the mail, which is read or reported by itself.
        if (!source.isEmpty() && !source.startsWith("cid:")) {
            skipped.picture(source);
        }
        var description = attribute(attributes, "alt");
        if (!description.isEmpty()) {
            write("[picture: " + description + "]");
        }
    }

    private void input(Attributes attributes) {
        switch (attribute(attributes, "type")) {
            case "checkbox", "radio" -> write(attributes.getValue("checked") == null ? "[ ] " : "[x] ");
            case "hidden", "password" -> {
                // A reader does not see its value.
            }
            default -> write(" " + attribute(attributes, "value") + " ");
        }
    }

    private void endLink() {
        var link = links.poll();
        if (link != null && out().length() > link.start() && !link.target().matches("(?s)|(#|data:|javascript:).*")) {
            // The title of a link often only repeats its target.
            boolean titled = !link.target().replace('_', ' ').contains(link.title());
            write(" <" + link.target() + (titled ? " \"" + link.title() + "\">" : ">"));
        }
    }

    private void endTable() {
        var table = tables.poll();
        if (table != null) {
            table.writeTo(out());
        }
    }

    private void endCell() {
        if (cells.size() > 1) {
            var cell = cells.pop();
            var text = cell.text().toString();
            if (hiddenCellsFromDepth > 0 && !text.isBlank()) {
                text = "[hidden: " + text + "]";
                findings.changed(ReadingChange.HIDDEN_CELLS);
            }
            if (tables.isEmpty()) {
                write(text + " ");
            } else {
                tables.getFirst().addCell(text, cell.columnSpan(), cell.rowSpan());
            }
        }
    }

    @Override
    public void characters(char[] chars, int start, int length) {
        var text = new String(chars, start, length).replace(NO_TEXT, "");
        if (!html && text.contains(OWN_LABEL)) {
            prefix = prefix.replaceFirst("([0-9]+\\.|-) $", "");
            text = text.replace(OWN_LABEL, "");
        }
        write(html && preformatted == 0 ? text.replaceAll("[\\s\\xA0]+", " ") : text);
    }

    @Override
    public void ignorableWhitespace(char[] chars, int start, int length) {
        if (preformatted == 0) {
            out().space();
        }
    }

    private void write(String text) {
        if (unread > 0) {
            return;
        }
        var rest = text;
        if (preformatted == 0 && text.startsWith(" ")) {
            out().space();
            rest = text.replaceFirst("^ +", "");
        }
        if (!rest.isBlank()) {
            out().append(prefix + (hiddenFromDepth > 0 && !hiddenMarked ? "[hidden: " : "") + (raised ? "^" : ""));
            raised = false;
            hiddenMarked = hiddenFromDepth > 0;
            prefix = "";
        }
        out().append(rest);
    }

    private static String attribute(Attributes attributes, String name) {
        return Objects.requireNonNullElse(attributes.getValue(name), "").strip();
    }

    /** 1 if the attribute is missing or no number. */
    private static int number(Attributes attributes, String name) {
        var value = attribute(attributes, name);
        return value.matches("[1-9][0-9]{0,8}") ? Integer.parseInt(value) : 1;
    }
}
