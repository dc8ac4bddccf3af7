package io.claudeflow.swarm.hivemind.ledger.llm;

import io.claudeflow.swarm.mesh.llm.LlmState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The last pause of a step. It waits either for a person's decision about a call of a tool, or for tasks that it has submitted.
 *
 * @param awaited the UIDs of those tasks; empty: it waits for a person
 * @param results of those that have ended, by UID
 * @param decision null: there is none yet
 */
public record Pause(String taskUid, String path, LlmState.Approval call, List<String> awaited,
        Map<String, String> results, @Nullable Decided decision) {
    public static final int MAX_AWAITED = 16;

    public Pause {
        awaited = List.copyOf(awaited);
        results = Map.copyOf(results);
    }

    /** @param usedBy the id of the call that has used the approval; 0: none has */
    public record Decided(boolean approved, String reason, long usedBy) {}

    /** Sorts the pauses of an account next to each other. */
    public static String key(String taskUid, String path) {
        return taskUid + "/#" + path;
    }

    public String key() {
        return key(taskUid, path);
    }

    public boolean over() {
        return awaited.isEmpty() ? decision != null : results.keySet().containsAll(awaited);
    }

    public boolean awaitsPerson() {
        return awaited.isEmpty() && decision == null;
    }

    public Pause with(Decided decided) {
        return new Pause(taskUid, path, call, awaited, results, decided);
    }

    public Pause with(String uid, String result) {
        var all = new HashMap<>(results);
        all.put(uid, result);
        return new Pause(taskUid, path, call, awaited, all, decision);
    }
}
