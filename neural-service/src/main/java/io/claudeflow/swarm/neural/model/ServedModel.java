package io.claudeflow.swarm.neural.model;

import io.claudeflow.swarm.mesh.neural.DeclaredModel;

/**
 * The version of a model that answers a request.
 *
 * @param maxBatch the most rows that are joined for one run
 */
public record ServedModel(String name, ModelVersion version, int maxBatch) {
    private static final int BATCH = 64;

    /** Requests are not batched by default for an unknown model, whose rows may depend on each other, or for embeddings and pictures, where it saves nothing. */
    static ServedModel of(DeclaredModel model, ModelVersion version) {
        int usual = version.type().trainable() ? BATCH : 1;
        int asked = model.maxBatch() > 0 ? model.maxBatch() : usual;
        return new ServedModel(model.name(), version, version.signature().batches() ? asked : 1);
    }
}
