package io.claudeflow.swarm.jobs.table.runs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.service.MemoryClient;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/** A field of a run that may be too long for the hive-mind's list of runs. The list then has a shortened value, and the shared memory the whole one. */
public enum StoredField {
    RESULT("resultKey", "the long results", 64),
    /** The limit is lower, because sources are held as trees of JSON. */
    SOURCES("sourcesKey", "all sources", 32);

    public interface Memory {
        byte[] get(String key) throws InterruptedException;
    }

    private final String key;
    private final String all;
    /** The values of all runs have to fit the heap together. */
    private final long maxMebibytes;

    StoredField(String key, String all, long maxMebibytes) {
        this.key = key;
        this.all = all;
        this.maxMebibytes = maxMebibytes;
    }

    /** Like {@link #complete}, with one request for many runs. It suits values that are short enough for a batch. */
    public void completeInBatches(List<JsonNode> runs, MemoryClient memory, Consumer<String> warnings)
            throws InterruptedException {
        var keys = runs.stream().filter(run -> run.has(key)).map(run -> run.path(key).asText()).toList();
        complete(runs, new ReadAhead(keys, some -> memory.values(AgentVariables.RESULTS, some), memory::get), warnings);
    }

    /** Replaces the shortened value in each run that has the key of a whole value, and warns of the values that stay shortened. */
    public void complete(List<JsonNode> runs, Memory memory, Consumer<String> warnings) throws InterruptedException {
        var shortened = runs.stream().filter(run -> run.has(key)).map(ObjectNode.class::cast).toList();
        int incomplete = shortened.size();
        long bytes = 0;
        var reason = "";
        for (var run : shortened) {
            if (bytes >= maxMebibytes << 20) {
                reason = all + " have more than " + maxMebibytes + " MiB together; split the task";
                break;
            }
            try {
                var whole = memory.get(run.path(key).asText());
                replace(run, whole);
                bytes += whole.length;
                incomplete--;
            } catch (SwarmException | IOException e) {
                reason = String.valueOf(e.getMessage());
                if (e instanceof SwarmException failure && failure.code().blame() != ErrorCode.Blame.USER) {
                    // Otherwise each further request would wait for its deadline.
                    break;
                }
            }
        }
        if (incomplete > 0) {
            warnings.accept(loss(Phrases.counted(incomplete, "item")) + ": " + reason);
        }
    }

    /** Removes the keys from a run that has its whole values, so that it no longer needs the memory. */
    public static void detach(JsonNode run) {
        for (var field : values()) {
            ((ObjectNode) run).remove(field.key);
        }
    }

    private void replace(ObjectNode run, byte[] whole) throws IOException {
        switch (this) {
            case RESULT -> run.put("result", new String(whole, StandardCharsets.UTF_8)).put("resultTruncated", false);
            case SOURCES -> run.set("sources", Json.read(whole));
        }
    }

    private String loss(String items) {
        return switch (this) {
            case RESULT -> "the result is cut for " + items;
            case SOURCES -> "the sources of " + items + " are incomplete, so some cells have no mark";
        };
    }
}
