package io.claudeflow.swarm.operator.mesh.feedback;

import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.forges.Reviews.Excerpt;
import io.claudeflow.swarm.forges.Reviews.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A comment as a model gets it. Pure.
 *
 * @param text its author, its place and its words
 * @param quote the lines that it is about; empty if there are none, or if an earlier comment of its thread has them
 */
record RemarkText(String text, String quote) {
    static List<RemarkText> of(List<Reviews.Remark> remarks, Map<Span, Excerpt> excerpts) {
        var texts = new ArrayList<RemarkText>();
        List<Span> previous = List.of();
        for (var remark : remarks) {
            var places = new ArrayList<String>();
            var quotes = new ArrayList<String>();
            for (var span : remark.spans()) {
                var excerpt = excerpts.getOrDefault(span, new Excerpt(span.text(), Excerpt.Fate.UNKNOWN, 0));
                places.add(place(span, excerpt));
                if (!excerpt.text().isEmpty() && !remark.spans().equals(previous)) {
                    quotes.add(quote(span, excerpt));
                }
            }
            var heading = remark.path().isEmpty()
                    ? "A review by " + remark.user()
                    : "A comment by " + remark.user() + " on " + remark.path()
                            + (places.isEmpty() ? "" : ", " + String.join(", and ", places));
            texts.add(new RemarkText(heading + ":\n" + remark.text(), String.join("\n", quotes)));
            previous = remark.spans();
        }
        return texts;
    }

    private static String place(Span span, Excerpt excerpt) {
        var reviewed = lines(span.first(), span);
        if (span.inBase()) {
            return reviewed + " of the file as it was before the pull request";
        }
        return switch (excerpt.fate()) {
            case UNCHANGED -> lines(excerpt.line(), span);
            case CHANGED ->
                reviewed + " of an earlier commit (changed since, and now near line " + excerpt.line() + ")";
            case FILE_GONE -> reviewed + " of an earlier commit (the file has been renamed or deleted since)";
            case UNKNOWN -> reviewed + " of the commit that was reviewed (later commits may have moved that)";
        };
    }

    private static String lines(int first, Span span) {
        return span.first() == span.last()
                ? "line " + first
                : "lines " + first + " to " + (first + span.last() - span.first());
    }

    /** The mark before each line keeps a file's text from passing for a comment. */
    private static String quote(Span span, Excerpt excerpt) {
        var when = span.inBase()
                ? " before the pull request"
                : excerpt.fate() == Excerpt.Fate.UNCHANGED ? "" : " at the time of the comment";
        return "The code there" + when + ":\n"
                + excerpt.text().lines().map(line -> "| " + line).collect(Collectors.joining("\n"));
    }
}
