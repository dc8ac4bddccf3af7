package io.claudeflow.swarm.operator.mesh.delivery;

import java.util.regex.Pattern;

/**
 * Puts text from a model or an issue into a description or a comment, so that it stays text. A code fence is not enough, because a server may
 * look for closing keywords and quick actions in the raw text. So a space of zero width breaks all that could be a reference or a command.
 */
public final class Markdown {
    private static final int MAX_BLOCK_CHARS = 6_000;
    private static final int MAX_TITLE_CHARS = 100;
    private static final Pattern ACTIVE = Pattern.compile(
            "(?im)[#!](?=\\d)|@(?=[\\w\"])|GH-(?=\\d)|(?:issues|work_items|pulls?|incident)/(?=\\d)|`(?=``)|^\\h*+(?=/\\w)|<(?=!--)");

    private Markdown() {}

    /** A long text loses its middle, which is marked. */
    public static String block(String text) {
        var plain = text.replaceAll("\\R", "\n").replaceAll("\\e\\[[0-?]*[ -/]*[@-~]|[\\p{Cc}&&[^\n\t]]", "").strip();
        if (plain.length() > MAX_BLOCK_CHARS) {
            plain = plain.substring(0, plain.offsetByCodePoints(MAX_BLOCK_CHARS / 2, -1))
                    + "\n[... the middle is left out ...]\n"
                    + plain.substring(plain.offsetByCodePoints(plain.length() - MAX_BLOCK_CHARS / 2, 1));
        }
        return "```text\n" + ACTIVE.matcher(plain).replaceAll("$0\u200B") + "\n```";
    }

    /** The first line of a text as a title. A title is also a commit's message, so it keeps no character that a server or CI acts on. */
    public static String title(String text) {
        var line = text.strip()
                .lines()
                .findFirst()
                .orElse("")
                .replaceAll("[^\\p{L}\\p{M}\\p{N}.,:;'\"()_?-]+", " ")
                .replaceAll("(?<=\\p{L})-(?=\\d)", "\u2011")
                .strip();
        return line.length() <= MAX_TITLE_CHARS
                ? line
                : line.substring(0, line.offsetByCodePoints(MAX_TITLE_CHARS, -1)) + "…";
    }
}
