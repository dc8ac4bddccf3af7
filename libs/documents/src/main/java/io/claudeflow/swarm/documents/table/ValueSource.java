package io.claudeflow.swarm.documents.table;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where a value of an answer was found in its document or row, or that it was not.
 *
 * @param pointer the JSON pointer of the value in the answer
 * @param facts as the hive-mind lists them. A person's correction adds {@code confirmed}, and the model's value as {@code was}. If a similar document
 *        suggests another value, that is the {@code proposal}
 */
public record ValueSource(String pointer, JsonNode facts) {
    private static final int MAX_CONTEXT_CHARS = 40;
    private static final Pattern BLANKS = Pattern.compile("\\s+");

    public boolean found() {
        return facts.path("found").asBoolean();
    }

    /** Whether a person has corrected the value, or confirmed it as it was. It then counts as found. */
    public boolean confirmed() {
        return facts.path("confirmed").asBoolean();
    }

    /** Returns a sentence without its full stop, such as "Found on page 2, line 14". */
    public String place() {
        if (confirmed()) {
            return facts.has("was")
                    ? "Corrected by a person; the model gave "
                            + (facts.hasNonNull("was") ? facts.get("was") : "nothing")
                    : "Confirmed by a person";
        } else if (facts.hasNonNull("doubt")) {
            return "To check: " + text("doubt");
        } else if (!found()) {
            return "Not found";
        } else if (facts.hasNonNull("column")) {
            return "Found in the column " + text("column");
        }
        var place = Stream.of("page", "line")
                .filter(facts::hasNonNull)
                .map(unit -> unit + " " + text(unit))
                .collect(Collectors.joining(", "));
        return "Found" + (facts.hasNonNull("file") ? " in " + text("file") : "")
                + (place.isEmpty() ? "" : " on " + place);
    }

    /** Equal for the values that were found on the same line. */
    List<String> line() {
        return List.of(text("file"), text("page"), text("line"), text("column"));
    }

    /** Returns the value as the document writes it. */
    String match() {
        return squeezed(text("match"));
    }

    /**
     * Returns the value as the document writes it, with the words around it on that line.
     *
     * @param neighbours the values on that line. The quotation ends at them, so that no note keeps the value of a column that a person deletes
     */
    String quotation(Collection<String> neighbours) {
        var before = afterLast(squeezed(text("before").substring(text("before").lastIndexOf('\n') + 1)), neighbours);
        var after = beforeFirst(squeezed(text("after").lines().findFirst().orElse("")), neighbours);
        if (before.codePointCount(0, before.length()) > MAX_CONTEXT_CHARS) {
            before = "…" + before.substring(before.offsetByCodePoints(before.length(), -MAX_CONTEXT_CHARS));
        }
        if (after.codePointCount(0, after.length()) > MAX_CONTEXT_CHARS) {
            after = after.substring(0, after.offsetByCodePoints(0, MAX_CONTEXT_CHARS)) + "…";
        }
        return (before + match() + after).strip();
    }

    private static String squeezed(String text) {
        return BLANKS.matcher(text).replaceAll(" ");
    }

    /** The text may begin in the middle of a value. */
    private static String afterLast(String text, Collection<String> values) {
        for (int end = text.length(); end > 0; end--) {
            var head = text.substring(0, end);
            if (values.stream().anyMatch(value -> head.endsWith(value) || !head.isBlank() && value.endsWith(head))) {
                return "…" + text.substring(end);
            }
        }
        return text;
    }

    /** The text may end in the middle of a value. */
    private static String beforeFirst(String text, Collection<String> values) {
        for (int start = 0; start < text.length(); start++) {
            var tail = text.substring(start);
            if (values.stream()
                    .anyMatch(value -> tail.startsWith(value) || !tail.isBlank() && value.startsWith(tail))) {
                return text.substring(0, start) + "…";
            }
        }
        return text;
    }

    /** Returns one of the facts, or an empty text if it is absent. */
    public String text(String fact) {
        return facts.path(fact).asText("");
    }
}
