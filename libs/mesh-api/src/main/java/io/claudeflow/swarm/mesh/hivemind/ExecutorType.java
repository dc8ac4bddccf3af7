package io.claudeflow.swarm.mesh.hivemind;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The executors of this release. To add one, add a constant here and its implementation in the agent's composition root ({@code AgentVerticle}). The
 * operator, the ledger and the HTTP API accept these constants.
 */
public enum ExecutorType {
    SHELL,
    LLM;

    /** The name by which tasks select this executor. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the executor with that name, or empty if this release has none. */
    public static Optional<ExecutorType> of(String word) {
        return Stream.of(values()).filter(one -> one.word().equals(word)).findFirst();
    }

    /** The names of all executors, separated by commas, for use in messages. */
    public static String allowed() {
        return Stream.of(values()).map(ExecutorType::word).collect(Collectors.joining(", "));
    }
}
