package io.claudeflow.swarm.memory.port;

import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.vertx.core.Future;
import java.util.List;

/** Turns texts into vectors that are close if their meanings are. */
public interface Embeddings {
    /** Completes on the caller's Vert.x context. */
    Future<NeuralReply.Embeddings> of(List<String> texts);

    /** How well each text matches the query, token by token, from 0 to 1. Completes on the caller's Vert.x context. */
    Future<List<Float>> rerank(String query, List<String> texts);
}
