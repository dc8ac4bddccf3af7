package io.claudeflow.swarm.memory.knowledge;

import io.claudeflow.swarm.mesh.hivemind.DecisionState;
import io.vertx.core.Future;

/** Port: the hive-mind's decisions. Futures complete on the caller's Vert.x context. */
public interface Votes {
    Future<Void> propose(String id, String creator, String question);

    /** The state of a decision now. Fails with NotFound when the hive-mind has it no longer. */
    Future<DecisionState> read(String id);

    /** Completes when it is time to read a decision again. */
    Future<?> pause();
}
