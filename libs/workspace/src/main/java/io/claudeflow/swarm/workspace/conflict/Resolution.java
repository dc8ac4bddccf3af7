package io.claudeflow.swarm.workspace.conflict;

import io.claudeflow.swarm.workspace.files.ChangedTests;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.LineDiff;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the file that is closest to a resolution and has only what the two sides have. The difference between the two is the resolution's own work.
 * Each conflict first gets the side of which the resolution keeps more. Then the closest file follows the resolution wherever that takes lines of the
 * other side in addition or instead, drops lines that the other side has removed, or combines a line of each side.
 */
final class Resolution {
    private static final Pattern WORD = Pattern.compile("\\w");
    private static final Pattern TOKEN = Pattern.compile("\\w+|\\S");

    private final LineDiff diff;
    private final Set<String> baseLines;
    private final List<String> chosenText = new ArrayList<>();
    /** The conflict of each line that is from a chosen side, by its index in {@link #chosenText}. */
    private final Map<Integer, Sides> conflictAt = new HashMap<>();
    /** The stripped lines of the sides that were not chosen, with their counts. Each may be added that often. */
    private final Map<String, Integer> otherLines = new HashMap<>();

    /** The stripped lines of the two sides of one conflict. */
    private record Sides(List<String> chosen, List<String> other) {}

    private Resolution(Conflict conflict, FileVersion conflicted, FileVersion resolved) throws IOException {
        var text = ChangedTests.text(resolved);
        baseLines = new HashSet<>(stripped(lines(ChangedTests.text(conflict.base()))));
        chooseSides(lines(ChangedTests.text(conflicted)), conflict.markers(conflicted),
                new HashSet<>(stripped(lines(text))));
        diff = LineDiff.of(String.join("", chosenText), text);
    }

    /** @param conflicted the file with git's markers */
    static FileVersion closest(Conflict conflict, FileVersion conflicted, FileVersion resolved) throws IOException {
        var resolution = new Resolution(conflict, conflicted, resolved);
        var bytes = resolution.diff.rewrite(resolution::withoutOwnWork).getBytes(StandardCharsets.ISO_8859_1);
        return new FileVersion(conflicted.mode(), bytes.length, () -> new ByteArrayInputStream(bytes));
    }

    private void chooseSides(List<String> lines, List<Marker> markers, Set<String> kept) {
        var signs = markers.stream().collect(Collectors.toMap(marker -> marker.line() - 1, Marker::sign));
        var ours = new ArrayList<String>();
        var theirs = new ArrayList<String>();
        var section = chosenText;
        for (int at = 0; at < lines.size(); at++) {
            switch (signs.getOrDefault(at, ' ')) {
                case '<' -> section = ours;
                // The style diff3 shows the base between the sides.
                case '|' -> section = new ArrayList<>();
                case '=' -> section = theirs;
                case '>' -> {
                    choose(ours, theirs, kept);
                    section = chosenText;
                }
                default -> section.add(lines.get(at));
            }
        }
        // The user may have removed a last marker.
        choose(ours, theirs, kept);
    }

    /** Takes the side of which fewer lines are lost, and among equals the longer one. Empties both lists. */
    private void choose(List<String> ours, List<String> theirs, Set<String> kept) {
        long difference = countLost(ours, kept) - countLost(theirs, kept);
        boolean takesOurs = difference < 0 || difference == 0 && ours.size() >= theirs.size();
        var chosen = takesOurs ? ours : theirs;
        var sides = new Sides(stripped(chosen), stripped(takesOurs ? theirs : ours));
        for (var line : chosen) {
            conflictAt.put(chosenText.size(), sides);
            chosenText.add(line);
        }
        sides.other().forEach(line -> otherLines.merge(line, 1, Integer::sum));
        ours.clear();
        theirs.clear();
    }

    private static long countLost(List<String> side, Set<String> kept) {
        return stripped(side).stream().filter(line -> !line.isEmpty() && !kept.contains(line)).count();
    }

    /** The lines that the closest file has in the place of an edit. */
    private List<String> withoutOwnWork(LineDiff.Edit edit) {
        if (combinesSides(edit)) {
            return edit.added();
        }
        if (!edit.removed().isEmpty() && IntStream.range(0, edit.removed().size())
                .noneMatch(at -> conflictAt.containsKey(edit.oldPosition() + at))) {
            return edit.removed();
        }
        var taken = new ArrayList<String>();
        for (var line : edit.added()) {
            if (line.isBlank() || otherLines.merge(line.strip(), -1, Integer::sum) >= 0) {
                taken.add(line);
            }
        }
        boolean switchesSide = taken.equals(edit.added()) && WORD.matcher(String.join("", taken)).find();
        var lines = new ArrayList<String>();
        for (int at = 0; at < edit.removed().size(); at++) {
            var line = edit.removed().get(at).strip();
            var sides = conflictAt.get(edit.oldPosition() + at);
            if (sides == null || !switchesSide && (!baseLines.contains(line) || sides.other().contains(line))) {
                lines.add(edit.removed().get(at));
            }
        }
        lines.addAll(taken);
        return lines;
    }

    /** Whether an edit rewrites lines of one conflict with only the words and signs of its sides, and keeps those that both sides have. */
    private boolean combinesSides(LineDiff.Edit edit) {
        var sides = conflictAt.get(edit.oldPosition());
        if (sides == null || edit.removed().isEmpty() || edit.added().size() < edit.removed().size()
                || !sides.equals(conflictAt.get(edit.oldPosition() + edit.removed().size() - 1))) {
            return false;
        }
        var added = tokens(edit.added());
        var other = tokens(sides.other());
        var ofBoth = tokens(Stream.concat(sides.chosen().stream(), sides.other().stream()).toList());
        return ofBoth.containsAll(added)
                && tokens(edit.removed()).stream().filter(other::contains).allMatch(added::contains);
    }

    private static Set<String> tokens(List<String> lines) {
        return TOKEN.matcher(String.join("\n", lines)).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    /** Each has its line end. */
    private static List<String> lines(String text) {
        return List.of(text.split("(?<=\n)"));
    }

    private static List<String> stripped(List<String> lines) {
        return lines.stream().map(String::strip).toList();
    }
}
