package io.claudeflow.swarm.forges.adapter;

import io.claudeflow.swarm.forges.Reviews.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A row of a diff, with its numbers in the base and in the branch. On a side that lacks the row, it has the number of the next line there. Pure.
 *
 * @param text null if it is not known
 */
record DiffRow(int oldLine, int newLine, boolean inBase, boolean inBranch, @Nullable String text) {
    private static final Pattern HEADER = Pattern.compile("@@ -(\\d{1,9})\\S* \\+(\\d{1,9})");

    /** The rows of a hunk, which may end early. */
    static List<DiffRow> of(String hunk) {
        var rows = new ArrayList<DiffRow>();
        int oldLine = 0;
        int newLine = 0;
        for (var line : hunk.split("\r?\n", -1)) {
            var header = HEADER.matcher(line);
            if (header.lookingAt()) {
                oldLine = Math.max(1, Integer.parseInt(header.group(1)));
                newLine = Math.max(1, Integer.parseInt(header.group(2)));
            } else if (oldLine > 0 && !line.isEmpty() && !line.startsWith("\\")) {
                var row = new DiffRow(oldLine, newLine, !line.startsWith("+"), !line.startsWith("-"),
                        line.substring(1));
                rows.add(row);
                oldLine += row.inBase ? 1 : 0;
                newLine += row.inBranch ? 1 : 0;
            }
        }
        return rows;
    }

    /** The row with that number on one side. If the hunk lacks it, the row is taken to be only on that side. */
    static DiffRow at(List<DiffRow> hunk, boolean base, int line) {
        return hunk.stream()
                .filter(row -> row.isBetween(base, line, line))
                .findFirst()
                .orElse(new DiffRow(base ? line : 0, base ? 0 : line, base, !base, null));
    }

    /** The lines of one side from this row to that one. Empty if there are none, or if their numbers are not known. */
    Optional<Span> spanTo(DiffRow end, boolean base, String path, String commit, List<DiffRow> hunk) {
        int first = line(base);
        int last = end.line(base) - (end.isOn(base) ? 0 : 1);
        if (first < 1 || last < first) {
            return Optional.empty();
        }
        var lines = hunk.stream().filter(row -> row.isBetween(base, first, last)).map(row -> row.text + "\n").toList();
        return Optional.of(new Span(path, commit, base, first, last,
                lines.size() == last - first + 1 ? String.join("", lines) : ""));
    }

    private boolean isBetween(boolean base, int first, int last) {
        return isOn(base) && line(base) >= first && line(base) <= last;
    }

    private boolean isOn(boolean base) {
        return base ? inBase : inBranch;
    }

    private int line(boolean base) {
        return base ? oldLine : newLine;
    }
}
