package io.claudeflow.swarm.mesh.agent;

import java.util.regex.Pattern;

/** The message of a script that has failed, such as "exit code 3: no such file". The ledger's state depends on its beginning, so that must not change. */
public final class ExitMessage {
    private static final String BEGINNING = "exit code ";
    private static final Pattern CODE = Pattern.compile("^" + BEGINNING + "\\d+: ");
    private static final Pattern INTRODUCTION = Pattern.compile("^[^:]*?" + BEGINNING);

    private ExitMessage() {}

    /** @param output the script's last lines, which may be empty */
    public static String of(int exitCode, String output) {
        return BEGINNING + exitCode + (output.isEmpty() ? "" : ": " + output);
    }

    /** Returns only the script's output. Any other message stays as it is. */
    public static String withoutCode(String message) {
        return CODE.matcher(message).replaceFirst("");
    }

    /** Shortens "ended with exit code 3: no such file" to "exit 3: no such file". Any other message stays as it is. */
    public static String shortened(String message) {
        return INTRODUCTION.matcher(message).replaceFirst("exit ");
    }
}
