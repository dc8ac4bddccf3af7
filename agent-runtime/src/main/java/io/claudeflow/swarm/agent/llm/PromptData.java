package io.claudeflow.swarm.agent.llm;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.text.JsonText;
import io.claudeflow.swarm.mesh.agent.HeadAndTail;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Writes the parameters, the item and the earlier results into a prompt, and shortens them if the prompt has too little room. Pure. */
public final class PromptData {
    /** The name of the first block that differs between the items of a subtask. */
    public static final String ITEM = "item";
    /** The name of the block that says what the candidates before this one have tried. */
    public static final String EARLIER_CANDIDATES = "earlier candidates";
    private static final Pattern END_TAG = Pattern.compile("(?i)</data");
    private static final Pattern BLOCK = Pattern.compile("(\\n\\n<data name=\"[^\\n]*\">\\n)(.*?)(\\n</data>)",
            Pattern.DOTALL);
    /** Less than this is of no use to a model. */
    private static final int MIN_CHARS = 256;

    private PromptData() {}

    static String block(String name, String value) {
        return "<data name=" + JsonText.quoted(name) + ">\n"
                + (value.contains("</") ? END_TAG.matcher(value).replaceAll("<\\\\/data") : value)
                + "\n</data>";
    }

    /** Whether two notices have the same cause and the same value in their block. Another release may have worded the rest differently. */
    static boolean reportTheSame(Entry.Notice one, Entry.Notice other) {
        return one.cause() == other.cause() && valueOfBlock(one.text()).equals(valueOfBlock(other.text()));
    }

    private static String valueOfBlock(String text) {
        return text.substring(text.indexOf('\n', text.indexOf("<data name=")) + 1);
    }

    /** One of the named texts inside a block, with a line break after it. */
    public static String element(String tag, String name, String value) {
        return "<" + tag + " name=" + JsonText.quoted(name) + ">\n" + value.replace("</" + tag, "<\\/" + tag) + "\n</"
                + tag + ">\n";
    }

    /** Shortens the longest blocks until the text has about that many characters. The task's own words stay whole. */
    static String fitted(String text, long chars) {
        if (text.length() <= chars) {
            return text;
        }
        var lengths = BLOCK.matcher(text).results().mapToInt(block -> block.group(2).length()).sorted().toArray();
        long room = chars - text.length() + IntStream.of(lengths).sum();
        int whole = 0;
        while (whole < lengths.length - 1 && lengths[whole] <= room / (lengths.length - whole)) {
            room -= lengths[whole++];
        }
        int share = (int) Math.max(MIN_CHARS, room / Math.max(1, lengths.length - whole));
        return BLOCK.matcher(text)
                .replaceAll(block -> Matcher
                        .quoteReplacement(block.group(1) + ToolRunner.cut(block.group(2), share) + block.group(3)));
    }

    /** Shortens the data of a prompt until its JSON has at most that many bytes, as far as that is possible. */
    public static Entry.Prompt storable(Entry.Prompt prompt, int bytes) {
        var shorter = prompt;
        for (long chars = Math.min(bytes, prompt.text().length()); chars > MIN_CHARS
                && HeadAndTail.length(Json.write(shorter)) > bytes; chars = chars * 19 / 20) {
            shorter = new Entry.Prompt(prompt.api(), prompt.system(), fitted(prompt.text(), chars), prompt.model());
        }
        return shorter;
    }

    /** The block that says how the check has ended on the unchanged inputs; empty: there is none. */
    static String baseline(String text) {
        return blockNamed("result of baseline", text);
    }

    /** The name may go on, because release 0.6.0 has stored a longer name for the block of the earlier candidates. */
    private static String blockNamed(String name, String text) {
        return BLOCK.matcher(text)
                .results()
                .filter(block -> block.group(1).contains("\"" + name))
                .map(MatchResult::group)
                .findFirst()
                .orElse("");
    }

    /** The baseline and the earlier candidates run again in a retry, and the reports on them are rarely the same twice. */
    public static String withoutReports(String text) {
        return text.replace(baseline(text), "").replace(blockNamed(EARLIER_CANDIDATES, text), "");
    }

    /** The length of the beginning that all items share; -1: the prompt is not for an item. */
    static int sharedLength(String text) {
        return text.indexOf("<data name=" + JsonText.quoted(ITEM) + ">");
    }
}
