package io.claudeflow.swarm.jobs.table.marks;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.documents.source.Readings;
import io.claudeflow.swarm.jobs.table.runs.StoredRuns;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Marks an amount that was found only as a small number without cents, such as a house number, if the other rows have that column with cents. */
public final class BareNumberMarks {
    private static final Pattern SMALL = Pattern.compile("(?!0+$)\\d\\d?");
    private static final Pattern IN_LIST = Pattern.compile("/\\d+(?:/|$)");
    private static final Pattern LAST_WORD = Pattern.compile("(\\p{Sc}|\\p{L}++)\\.?\\h*+\\z");
    private static final Pattern FIRST_WORD = Pattern.compile("\\A\\h*+(\\p{Sc}|\\p{L}++)");
    /** A column has cents if so many times more rows have them than lack them. */
    private static final int CLEAR_RATIO = 4;

    private BareNumberMarks() {}

    private static final class Column {
        private int withCents;
        private int others;
    }

    public static void add(List<JsonNode> runs) {
        var columns = new HashMap<List<String>, Column>();
        var bare = new HashMap<Integer, List<String>>();
        for (int at = 0; at < runs.size(); at++) {
            var run = runs.get(at);
            found(run).forEach(value -> {
                var column = columns.computeIfAbsent(key(run, value.getKey()), _ -> new Column());
                if (Readings.hasCents(value.getValue().path("match").asText())) {
                    column.withCents++;
                } else {
                    column.others++;
                }
            });
            var pointers = found(run).filter(value -> isBare(value.getValue())).map(Map.Entry::getKey).toList();
            if (!pointers.isEmpty()) {
                bare.put(at, pointers);
            }
        }
        bare.forEach((at, pointers) -> {
            var run = runs.get(at);
            for (var pointer : pointers) {
                var column = columns.getOrDefault(key(run, pointer), new Column());
                if (column.withCents >= CLEAR_RATIO * column.others) {
                    mark(run, pointer);
                    StoredRuns.changed(runs, at, run);
                }
            }
        });
    }

    private static List<String> key(JsonNode run, String pointer) {
        return List.of(run.path("subtask").asText(), pointer);
    }

    /** The values of a list have to stand in their own rows, and a cell of an input table is no page. */
    private static Stream<Map.Entry<String, JsonNode>> found(JsonNode run) {
        return run.at("/sources/values")
                .propertyStream()
                .filter(value -> value.getValue().path("found").asBoolean() && value.getValue().has("match")
                        && !value.getValue().has("column") && !IN_LIST.matcher(value.getKey()).find());
    }

    private static boolean isBare(JsonNode facts) {
        var after = facts.path("after").asText();
        return SMALL.matcher(facts.path("match").asText()).matches() && !facts.has("confirmed") && facts.has("before")
                && !after.startsWith(",-") && !after.startsWith(".-")
                && !isCurrency(LAST_WORD, facts.path("before").asText()) && !isCurrency(FIRST_WORD, after);
    }

    private static boolean isCurrency(Pattern neighbour, String excerpt) {
        var word = neighbour.matcher(excerpt);
        return word.find() && (Readings.isCurrency(word.group(1)) || !Character.isLetter(word.group(1).codePointAt(0)));
    }

    private static void mark(JsonNode run, String pointer) {
        RunMarks.change(run, sources -> {
            var facts = sources.withObjectProperty("values").withObjectProperty(pointer);
            var line = facts.path("before").asText() + facts.path("match").asText() + facts.path("after").asText();
            facts.put("found", false)
                    .put("doubt", "the other rows have cents here, but this number stands only in \"" + line + "\"");
        });
    }
}
