package io.claudeflow.swarm.agent.knowledge;

import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Port: the swarm's findings, in this agent's name. Used on one Vert.x context. Failures are SwarmExceptions. */
public interface FindingStore {
    /** A new finding, with the fields of {@code POST /v1/knowledge}. */
    record Draft(String text, List<String> basedOn, String task, int attempt, @Nullable String script,
            @Nullable String failure, boolean recalled) {}

    /** @param reason why it is disputed; null: it is not */
    record Finding(String id, String status, String author, String text, @Nullable String reason) {}

    /** @param method {@code meaning}, {@code words} or {@code newest} */
    record Recalled(String method, List<Finding> findings) {}

    /** Completes with its id. */
    Future<String> add(Draft draft);

    /** @param query the parameters of {@code GET /v1/knowledge} */
    Future<Recalled> find(Map<String, String> query);

    /**
     * Completes with the finding's new status.
     *
     * @param verb {@code confirm}, {@code dispute} or {@code retract}
     */
    Future<String> review(String id, String verb, String reason);
}
