package io.claudeflow.swarm.jobs.table.marks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.documents.source.CheckWarning;
import io.claudeflow.swarm.mesh.hivemind.ItemSources;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.function.Consumer;

/** Changes the sources of a run, as the hive-mind lists it, and keeps its status and its warning in step with them. */
public final class RunMarks {
    private RunMarks() {}

    /** Marks one value as to check, and keeps the reasons for which it is marked already. Call it inside {@link #change}. */
    static void addDoubt(ObjectNode facts, String doubt) {
        var earlier = facts.hasNonNull("doubt")
                ? facts.path("doubt").asText() + ", and "
                : facts.path("found").asBoolean(true) ? "" : "it was not found, and ";
        facts.put("found", false).put("doubt", earlier + doubt);
    }

    /** @param change gets the run's {@code sources}, which have {@code values} */
    public static void change(JsonNode run, Consumer<ObjectNode> change) {
        var sources = run.withObjectProperty("sources");
        var values = sources.withObjectProperty("values");
        boolean wasNotChecked = sources.path("status").asText(ItemSources.NOT_CHECKED).equals(ItemSources.NOT_CHECKED);
        change.accept(sources);
        var doubted = new LinkedHashMap<String, String>();
        var missing = new ArrayList<String>();
        values.forEachEntry((pointer, facts) -> {
            if (facts.hasNonNull("doubt")) {
                doubted.put(pointer, facts.path("doubt").asText());
            } else if (!facts.path("found").asBoolean()) {
                missing.add(pointer);
            }
        });
        var warning = CheckWarning.of(sources.path("doubts").valueStream().map(JsonNode::asText).toList(), doubted,
                missing, run.path("data").asText().startsWith("{") ? "row" : "document");
        sources.put("status", !warning.isEmpty()
                ? ItemSources.TO_CHECK
                : wasNotChecked ? ItemSources.NOT_CHECKED : ItemSources.FOUND);
        var warnings = run.withArrayProperty("warnings");
        warnings.removeIf(old -> old.asText().startsWith(CheckWarning.HEADING));
        if (!warning.isEmpty()) {
            warnings.insert(0, warning);
        }
    }
}
