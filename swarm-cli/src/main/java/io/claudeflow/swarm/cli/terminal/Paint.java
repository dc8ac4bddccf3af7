package io.claudeflow.swarm.cli.terminal;

import java.util.Set;

/** Colours by meaning; without colours the text stays plain. */
public enum Paint {
    PLAIN(""),
    GOOD("32"),
    BUSY("33"),
    BAD("31"),
    FAINT("2"),
    STRONG("1");

    private static final Set<String> GOOD_WORDS = Set.of("True", "Ready", "Connected", "Running", "Completed",
            "Complete", "Active", "Bound", "Succeeded", "Established");
    private static final Set<String> BUSY_WORDS = Set.of("Pending", "Starting", "Progressing", "Draining", "Suspended",
            "Terminating", "Unknown", "ContainerCreating");
    private static final Set<String> BAD_WORDS = Set.of("False", "Failed", "Refused", "Degraded", "Disconnected",
            "Cancelled",
            "Error", "CrashLoopBackOff", "NotReady");

    private final String code;

    Paint(String code) {
        this.code = code;
    }

    /** The colour of a status word. */
    public static Paint ofWord(String word) {
        if (GOOD_WORDS.contains(word)) {
            return GOOD;
        }
        if (BUSY_WORDS.contains(word)) {
            return BUSY;
        }
        return BAD_WORDS.contains(word) ? BAD : PLAIN;
    }

    /** The text in this colour if {@code colour} is true. */
    public String on(String text, boolean colour) {
        return !colour || code.isEmpty() || text.isEmpty() ? text : "\u001b[" + code + "m" + text + "\u001b[0m";
    }
}
