package io.claudeflow.swarm.tables.table;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where a value of an answer was found in its document or row, or that it was not.
 *
 * @param pointer the JSON pointer of the value in the answer
 * @param facts as the hive-mind lists them. A person's correction adds {@code confirmed}, and the model's value as {@code was}. If a similar document
 *        suggests another value, that is the {@code proposal}. The amount that a broken rule gives for the value is {@code computed}
 */
public record ValueSource(String pointer, JsonNode facts) {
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

    /** Returns the value as the document writes it. The words around it are left out, because they may be the value of a column that a person deletes. */
    String quotation() {
        return BLANKS.matcher(text("match")).replaceAll(" ").strip();
    }

    /** Returns one of the facts, or an empty text if it is absent. */
    public String text(String fact) {
        return facts.path(fact).asText("");
    }
}
