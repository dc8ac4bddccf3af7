package io.claudeflow.swarm.neural.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One file of a model.
 *
 * @param digest its SHA-256, in hex
 * @param vocabulary the digest of an embedding model's tokens
 * @param origin its path, {@code pushed} or {@code trained}
 * @param comparison of a trained version with its predecessor
 */
public record ModelVersion(int number, ModelType type, String digest, @Nullable String vocabulary, Signature signature,
        String origin,
        Instant created, @Nullable Comparison comparison) {}
