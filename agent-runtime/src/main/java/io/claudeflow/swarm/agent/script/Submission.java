package io.claudeflow.swarm.agent.script;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.ExecutorType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * A task that a script submits to the swarm.
 *
 * @param name         empty: derived from the submitting task's name
 * @param priority     0 to 100; absent: the submitting task's priority
 * @param agentType    empty: any
 * @param capabilities the agent must have all of them
 * @param agentName the agent that has to do it; empty: any
 */
public record Submission(String name, String script, Map<String, String> parameters, OptionalInt priority,
        String agentType, List<String> capabilities,
        ExecutorType executor, String agentName) {
    /** Below the ledger's limit of 256 KiB for a task without items. */
    public static final int MAX_BYTES = 240 * 1024;

    public Submission {
        parameters = Map.copyOf(parameters);
        capabilities = List.copyOf(capabilities);
        if (script.isBlank()) {
            throw invalid("script: is empty; it is what the task runs");
        }
        if (priority.isPresent() && (priority.getAsInt() < 0 || priority.getAsInt() > 100)) {
            throw invalid("priority: " + priority.getAsInt() + " is not in 0 to 100");
        }
        if (capabilities.stream().anyMatch(String::isBlank)) {
            throw invalid("requiredCapabilities: one of them is empty");
        }
        if (parameters.keySet().stream().anyMatch(String::isBlank)) {
            throw invalid("parameters: one of them has no name");
        }
        long bytes = size(script);
        for (var parameter : parameters.entrySet()) {
            bytes += size(parameter.getKey()) + size(parameter.getValue());
        }
        if (bytes > MAX_BYTES) {
            throw new SwarmException(ErrorCode.TOO_LARGE, "script: with its parameters it has " + bytes
                    + " bytes, allowed are " + MAX_BYTES + "; hand large data over in the memory or on a volume");
        }
    }

    /** A script, for no agent in particular. */
    public Submission(String name, String script, Map<String, String> parameters, OptionalInt priority,
            String agentType, List<String> capabilities) {
        this(name, script, parameters, priority, agentType, capabilities, ExecutorType.SHELL, "");
    }

    private static long size(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    private static SwarmException invalid(String sentence) {
        return new SwarmException(ErrorCode.INVALID, sentence);
    }
}
