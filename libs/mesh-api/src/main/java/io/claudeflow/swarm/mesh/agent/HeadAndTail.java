package io.claudeflow.swarm.mesh.agent;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/** Shortens a text that is too long for the ledger to its beginning and end, with a line between them that says what is missing. Pure. */
public final class HeadAndTail {
    /** The size of each end, in bytes; the rest of the limit is for the line between them. */
    public static final int END = AgentVariables.MAX_RESULT_BYTES / 2 - 128;

    /** The line between the ends is recognised by the key of the full text, with which it ends. */
    private static final Pattern BETWEEN = Pattern
            .compile("\\n\\[\\.\\.\\. .{1,128} " + Pattern.quote(AgentVariables.RESULTS) + "/(\\S+) \\.\\.\\.]\\n");
    /** The maximum number of bytes missing at the end of the head because a character was cut. */
    private static final int CHARACTER = 16;

    private HeadAndTail() {}

    /** Shortens a text whose full version is stored under that name. */
    public static String of(byte[] whole, String name) {
        return of(whole, whole.length, "; all of it: swarm memory get " + AgentVariables.RESULTS + "/" + name);
    }

    /** Shortens a text that is stored nowhere. Its digest keeps texts apart that differ only in the middle, for example in a vote. */
    public static String unstored(byte[] kept, long total, String digest) {
        return of(kept, total, "; SHA-256 " + digest);
    }

    /** The name under which a shortened text's full version is stored in {@link AgentVariables#RESULTS}; empty when it is not stored. */
    public static Optional<String> name(String shown) {
        return BETWEEN.matcher(shown).results().filter(line -> {
            // The text itself may contain such a line, but not at this position.
            int head = length(shown.substring(0, line.start()));
            return head > END - CHARACTER && head <= END;
        }).map(line -> line.group(1)).findFirst();
    }

    /**
     * A text of at most {@link AgentVariables#MAX_RESULT_BYTES}. Invalid UTF-8 becomes the replacement character.
     *
     * @param kept  the text, or at least both its ends, each of {@link #END} bytes if there are so many
     * @param total the length of the full text
     * @param where says where the full text is; empty: nowhere
     */
    public static String of(byte[] kept, long total, String where) {
        int from = Math.max(0, kept.length - END);
        var first = fitting(new String(kept, 0, Math.min(END, kept.length), StandardCharsets.UTF_8), true);
        var last = fitting(withoutLineEnd(new String(kept, from, kept.length - from, StandardCharsets.UTF_8)), false);
        long left = Math.max(1, total - length(first) - length(last));
        return first + "\n[... " + left + " bytes left out" + where + " ...]\n" + last;
    }

    /** The part of a text that fits into {@link #END} bytes, without broken characters at the cut. */
    private static String fitting(String text, boolean fromStart) {
        int characters = text.length();
        int bytes = 0;
        int used = 0;
        while (used < characters) {
            int code = fromStart ? text.codePointAt(used) : text.codePointBefore(characters - used);
            int size = code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
            if (bytes + size > END) {
                break;
            }
            bytes += size;
            used += Character.charCount(code);
        }
        var part = fromStart ? text.substring(0, used) : text.substring(characters - used);
        int broken = 0;
        while (broken < Math.min(3, part.length())
                && part.charAt(fromStart ? part.length() - 1 - broken : broken) == '\uFFFD') {
            broken++;
        }
        return fromStart ? part.substring(0, part.length() - broken) : part.substring(broken);
    }

    /** The length in bytes of UTF-8. */
    public static int length(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** Removes the last line end, which most programs write but is not part of the result. */
    public static String withoutLineEnd(String text) {
        if (text.endsWith("\r\n")) {
            return text.substring(0, text.length() - 2);
        }
        return text.endsWith("\n") ? text.substring(0, text.length() - 1) : text;
    }
}
