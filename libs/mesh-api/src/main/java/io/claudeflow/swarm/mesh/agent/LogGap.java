package io.claudeflow.swarm.mesh.agent;

import java.util.regex.Pattern;

/** The line in an agent's log that replaces lines which came too fast. A pod's log has only text, so readers get the number of lines from this line. */
public final class LogGap {
    private static final String FORMAT = "… %s lines left out: at most %s a second are shown";
    private static final Pattern LINE = Pattern.compile(FORMAT.formatted("(\\d{1,18})", "\\d+"));

    private LogGap() {}

    public static String line(long leftOut, long linesPerSecond) {
        return FORMAT.formatted(leftOut, linesPerSecond);
    }

    /** Returns how many lines of the script a line of the log stands for, which is 1 unless the line is a gap. */
    public static long count(String line) {
        var gap = LINE.matcher(line);
        return gap.matches() ? Long.parseLong(gap.group(1)) : 1;
    }
}
