package io.claudeflow.swarm.compat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The deliberate exceptions. Their file consists of paragraphs, each with a reason in comment lines and then the findings that it accepts.
 * A finding that ends with {@code *} accepts all that begin like it.
 */
record AcceptedBreaks(List<String> entries) {
    /** @throws IllegalArgumentException if a paragraph has findings but no reason */
    static AcceptedBreaks parse(String text) {
        var entries = new ArrayList<String>();
        boolean explained = false;
        for (var line : text.lines().map(String::strip).toList()) {
            if (line.isEmpty() || line.startsWith("#")) {
                explained = !line.isEmpty() && (explained || line.length() > 1);
            } else if (explained) {
                entries.add(line);
            } else {
                throw new IllegalArgumentException("the exception '" + line
                        + "' has no reason; write one above it, in a line that begins with #");
            }
        }
        return new AcceptedBreaks(List.copyOf(entries));
    }

    boolean accepts(String finding) {
        return entries.stream().anyMatch(entry -> matches(entry, finding));
    }

    /** The entries that accept none of these findings. */
    List<String> unused(Collection<String> findings) {
        return entries.stream().filter(entry -> findings.stream().noneMatch(one -> matches(entry, one))).toList();
    }

    private static boolean matches(String entry, String finding) {
        return entry.endsWith("*") ? finding.startsWith(entry.substring(0, entry.length() - 1)) : finding.equals(entry);
    }
}
