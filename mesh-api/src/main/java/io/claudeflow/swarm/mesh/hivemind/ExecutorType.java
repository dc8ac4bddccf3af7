package io.claudeflow.swarm.mesh.hivemind;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The executors of this release. Another one is a constant here and its implementation in the agent's composition root
 * ({@code AgentVerticle}): operator, ledger and HTTP API accept these constants.
 */
public enum ExecutorType {
    SHELL, LLM;

    /** As tasks name it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Empty: this release has none of that name. */
    public static Optional<ExecutorType> of(String word) {
        return Stream.of(values()).filter(one -> one.word().equals(word)).findFirst();
    }

    /** All names, for people. */
    public static String allowed() {
        return Stream.of(values()).map(ExecutorType::word).collect(Collectors.joining(", "));
    }
}
