package io.claudeflow.swarm.agent.executor;

import io.claudeflow.swarm.agent.script.ScriptApiAccess;
import io.claudeflow.swarm.kit.text.SecretMask;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Everything needed to run one attempt of a step.
 *
 * @param task        the task's name
 * @param namespace   the task's namespace
 * @param taskUid     the task's UID
 * @param attempt     from 1
 * @param agent       the agent's name
 * @param script      the script's text
 * @param parameters  by name
 * @param environment additional variables
 * @param limits      time limits
 * @param lastPercent the last progress of an earlier attempt, else 0
 * @param traceparent the W3C trace context of the run
 * @param scriptApi        address and token of the agent's script API
 * @param inputs what the attempt needs before its script starts
 * @param llm null unless the executor is llm
 * @param masks supplies the {@link #mask}, which grows as the step finds secrets in its files
 */
public record StepRequest(String task, String namespace, String taskUid, int attempt, String agent, String script,
        Map<String, String> parameters, Map<String, String> environment, Limits limits, int lastPercent,
        String traceparent, ScriptApiAccess scriptApi, StepInputs inputs,
        @Nullable LlmStep llm, Supplier<SecretMask> masks, AgentFields fields) {
    public StepRequest {
        parameters = Map.copyOf(parameters);
        environment = Map.copyOf(environment);
    }

    /** Hides the secrets in what the step prints. */
    public SecretMask mask() {
        return masks.get();
    }

    /** A copy with additional variables, which override existing ones. */
    public StepRequest with(Map<String, String> variables) {
        return with(variables, masks);
    }

    /** The same, with another mask. */
    public StepRequest with(Map<String, String> variables, Supplier<SecretMask> secrets) {
        var all = new HashMap<>(environment);
        all.putAll(variables);
        return new StepRequest(task, namespace, taskUid, attempt, agent, script, parameters, all, limits, lastPercent,
                traceparent, scriptApi, inputs, llm, secrets, fields);
    }

}
