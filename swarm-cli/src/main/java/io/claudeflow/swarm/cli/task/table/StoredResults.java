package io.claudeflow.swarm.cli.task.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.cli.terminal.Phrases;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/** Reads the results that are too long for the hive-mind's list of runs from the shared memory. */
final class StoredResults {
    /** Longer results do not fit the heap together. */
    private static final int MAX_BYTES = 64 << 20;

    private StoredResults() {}

    /** Replaces the cut {@code result} of each run that has a {@code resultKey}, and warns of those that stay cut. */
    static void complete(List<JsonNode> runs, StoredSources.Memory memory, Consumer<String> warnings)
            throws InterruptedException {
        var stored = runs.stream().filter(run -> run.has("resultKey")).map(ObjectNode.class::cast).toList();
        int cut = stored.size();
        long bytes = 0;
        var reason = "";
        for (var run : stored) {
            if (bytes >= MAX_BYTES) {
                reason = "the long results have more than " + (MAX_BYTES >> 20) + " MiB together; split the task";
                break;
            }
            try {
                var whole = memory.get(run.path("resultKey").asText());
                run.put("result", new String(whole, StandardCharsets.UTF_8)).put("resultTruncated", false);
                bytes += whole.length;
                cut--;
            } catch (SwarmException e) {
                reason = String.valueOf(e.getMessage());
                if (e.code().blame() != ErrorCode.Blame.USER) {
                    // Otherwise each further request would wait for its deadline.
                    break;
                }
            }
        }
        if (cut > 0) {
            warnings.accept("the result is cut for " + Phrases.counted(cut, "item") + ": " + reason);
        }
    }
}
