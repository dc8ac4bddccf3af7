package io.claudeflow.swarm.memory.port;

import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.vertx.core.Future;
import java.util.List;

/** Turns texts into vectors that are close if their meanings are. */
public interface Embeddings {
    /** Completes on the caller's Vert.x context. */
    Future<NeuralReply.Embeddings> of(List<String> texts);
}
