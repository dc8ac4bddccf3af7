package io.claudeflow.swarm.forges.adapter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.claudeflow.swarm.forges.Reviews.Excerpt;
import io.claudeflow.swarm.forges.Reviews.Span;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.jgit.diff.HistogramDiff;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.diff.RawTextComparator;
import org.eclipse.jgit.lib.ObjectId;
import org.jspecify.annotations.Nullable;

/** Finds the lines of comments in the last commit of a branch. The servers' own numbers are missing, or stay those of an older commit. One thread. */
final class MovedLines {
    /** Each read is a request, which counts towards the rate limit. */
    private static final int MAX_READS = 200;

    private final BiFunction<String, String, Content> server;
    private final String tip;
    /** The versions of one file, by their commits. */
    private final Map<String, Content> versions = new HashMap<>();
    private String path = "";
    private int reads;

    /** @param text null if the file is missing, too large, or was not read */
    record Content(@Nullable String text, boolean missing) {
        static final Content UNKNOWN = new Content(null, false);
        static final Content MISSING = new Content(null, true);

        List<String> lines() {
            return text == null ? List.of() : split(text);
        }
    }

    /** @param server reads a file by its commit and its path */
    MovedLines(BiFunction<String, String, Content> server, String tip) {
        this.server = server;
        this.tip = tip;
    }

    /** Call it for all spans of one file in a row, because only that file is remembered. */
    Excerpt find(Span span) {
        var quoted = split(span.text());
        var reviewed = span.inBase() && !quoted.isEmpty() ? List.<String>of() : read(span.commit(), span).lines();
        var inFile = span.last() <= reviewed.size()
                ? reviewed.subList(span.first() - 1, span.last())
                : List.<String>of();
        var lines = quoted.isEmpty() ? inFile : quoted;
        var text = joined(lines);
        var present = span.inBase() ? Content.UNKNOWN : read(tip, span);
        if (present.text() == null || lines.isEmpty()) {
            return new Excerpt(text, present.missing() ? Excerpt.Fate.FILE_GONE : Excerpt.Fate.UNKNOWN, 0);
        }
        var now = present.lines();
        // Gitea names the commit at which a review was submitted, and that may be newer than its comments.
        if (!inFile.equals(lines)) {
            int only = onlyPlace(now, lines);
            return new Excerpt(text, only > 0 ? Excerpt.Fate.UNCHANGED : Excerpt.Fate.UNKNOWN, only);
        }
        int first = span.first();
        boolean changed = false;
        for (var edit : new HistogramDiff().diff(RawTextComparator.DEFAULT, raw(reviewed), raw(now))) {
            if (edit.getEndA() < span.first()) {
                first += edit.getLengthB() - edit.getLengthA();
            } else if (edit.getBeginA() < span.last()) {
                first = Math.min(first, edit.getBeginB() + 1);
                changed = true;
            }
        }
        if (!changed) {
            return new Excerpt(text, Excerpt.Fate.UNCHANGED, first);
        }
        // A diff shows a block that was moved as removed and added.
        int moved = onlyPlace(reviewed, lines) > 0 ? onlyPlace(now, lines) : 0;
        return moved > 0
                ? new Excerpt(text, Excerpt.Fate.UNCHANGED, moved)
                : new Excerpt(text, Excerpt.Fate.CHANGED, Math.clamp(first, 1, Math.max(1, now.size())));
    }

    /** The line at which the file has these lines; 0 unless it has them exactly once. */
    private static int onlyPlace(List<String> file, List<String> lines) {
        int index = Collections.indexOfSubList(file, lines);
        return index == Collections.lastIndexOfSubList(file, lines) ? index + 1 : 0;
    }

    /** Whoever writes a comment chooses its path, which must not lead to another resource of the API. */
    private Content read(String commit, Span span) {
        if (!span.path().equals(path)) {
            path = span.path();
            versions.clear();
        }
        boolean valid = ObjectId.isId(commit)
                && Stream.of(path.split("/", -1)).noneMatch(name -> name.matches("\\.{0,2}"));
        return versions.computeIfAbsent(commit,
                _ -> valid && reads++ < MAX_READS ? server.apply(commit, path) : Content.UNKNOWN);
    }

    /** As for git, a lone carriage return ends no line. */
    private static List<String> split(String text) {
        var lines = List.of(text.split("\r?\n", -1));
        return lines.getLast().isEmpty() ? lines.subList(0, lines.size() - 1) : lines;
    }

    private static String joined(List<String> lines) {
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    private static RawText raw(List<String> lines) {
        return new RawText(joined(lines).getBytes(UTF_8));
    }
}
