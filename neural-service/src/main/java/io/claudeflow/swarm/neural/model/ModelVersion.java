package io.claudeflow.swarm.neural.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One file of a model.
 *
 * @param digest its SHA-256, in hex
 * @param vocabulary the digest of an embedding model's tokenizer.json or vocab.txt, or of the inference.yml of a model that recognises text
 * @param embedding null for other types, and for an embedding model that was stored without settings
 * @param origin its path, {@code pushed} or {@code trained}
 * @param comparison of a trained version with its predecessor
 */
public record ModelVersion(int number, ModelType type, String digest, @Nullable String vocabulary,
        @Nullable EmbeddingSettings embedding, Signature signature, String origin, Instant created,
        @Nullable Comparison comparison) {
    public EmbeddingSettings embeddingOrDefault() {
        return embedding == null ? EmbeddingSettings.DEFAULT : embedding;
    }

    ModelVersion withVocabulary(String file, @Nullable EmbeddingSettings settings) {
        return new ModelVersion(number, type, digest, file, settings, signature, origin, created, comparison);
    }
}
