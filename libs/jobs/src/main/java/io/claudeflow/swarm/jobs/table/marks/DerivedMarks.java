package io.claudeflow.swarm.jobs.table.marks;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.documents.source.DerivedColumns;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.table.runs.StoredRuns;
import io.claudeflow.swarm.mesh.hivemind.ItemSources;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Consumer;

/** Replaces the marks of each {@linkplain DerivedColumns derived column} with one warning. */
public final class DerivedMarks {
    private DerivedMarks() {}

    /** Call it after all other changes of the marks, because a value with a doubt keeps its mark. */
    public static void remove(List<JsonNode> runs, Consumer<String> warnings) {
        var bySubtask = new LinkedHashMap<String, List<Integer>>();
        var withMarks = new HashSet<String>();
        for (int at = 0; at < runs.size(); at++) {
            var run = runs.get(at);
            var subtask = run.path("subtask").asText();
            var status = run.at("/sources/status").asText(ItemSources.NOT_CHECKED);
            if (!status.equals(ItemSources.NOT_CHECKED)) {
                bySubtask.computeIfAbsent(subtask, _ -> new ArrayList<>()).add(at);
            }
            if (status.equals(ItemSources.TO_CHECK)) {
                withMarks.add(subtask);
            }
        }
        bySubtask.keySet().retainAll(withMarks);
        for (var table : bySubtask.values()) {
            var items = StoredRuns.view(runs, table.size(), at -> item(runs.get(table.get(at))));
            for (var column : DerivedColumns.of(items)) {
                warnings.accept(column.warning());
                column.unmarked().forEach((index, pointers) -> {
                    var run = runs.get(table.get(index));
                    unmark(run, pointers);
                    StoredRuns.changed(runs, table.get(index), run);
                });
            }
        }
    }

    private static DerivedColumns.Item item(JsonNode run) {
        var found = new HashSet<String>();
        var missing = new HashSet<String>();
        run.at("/sources/values").forEachEntry((pointer, facts) -> {
            // Confirming a derived value must not bring the marks of the other rows back, but correcting the value may.
            boolean confirmedOnly = facts.path("confirmed").asBoolean() && !facts.has("was") && !facts.has("line");
            if (!facts.hasNonNull("doubt")) {
                (facts.path("found").asBoolean() && !confirmedOnly ? found : missing).add(pointer);
            }
        });
        return new DerivedColumns.Item(run.path("item").asText(), Answers.read(run.path("result").asText()), found,
                missing);
    }

    private static void unmark(JsonNode run, List<String> pointers) {
        RunMarks.change(run, sources -> {
            var values = sources.withObjectProperty("values");
            pointers.stream()
                    .filter(pointer -> !values.path(pointer).path("found").asBoolean())
                    .forEach(values::remove);
        });
    }
}
