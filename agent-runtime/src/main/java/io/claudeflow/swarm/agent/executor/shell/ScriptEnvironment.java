package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.script.ScriptApiAccess;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.hivemind.WarmLabels;
import io.claudeflow.swarm.sandbox.StepFolder;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the environment variables of a script: a small clean set (nothing of the agent's own environment), then the task's variables, then
 * the agent's, which the task cannot override. Pure.
 */
final class ScriptEnvironment {
    /** Marks all processes of a step, because they inherit it even after they leave the process group. */
    static final String MARKER = "SWARM_STEP_RUN";

    private ScriptEnvironment() {}

    /**
     * @param verbs   the folder with the command swarm-agent, put first on the PATH, even on one that the task sets
     * @param resumes whether the folder has a file with the last checkpoint's data
     */
    static Map<String, String> of(ShellConfig config, Optional<Path> verbs, StepRequest request, StepFolder folder,
            boolean resumes) {
        var variables = new LinkedHashMap<>(config.inherited());
        CaBundle.leaveToTask(variables, request.environment().keySet(), config.workspace());
        variables.put("PATH", config.path());
        variables.put("LANG", config.language());
        variables.put("HOME", folder.home().toString());
        variables.put("TMPDIR", folder.temporary().toString());
        variables.putAll(request.environment());
        ProxyVariables.reconcile(variables, config.inherited(), request.environment());
        verbs.ifPresent(path -> variables.merge("PATH", path.toString(), (known, first) -> first + ":" + known));
        request.parameters().forEach((name, value) -> variables.put(AgentVariables.parameter(name), value));
        variables.put(AgentVariables.TASK_NAME, request.task());
        variables.put(AgentVariables.TASK_NAMESPACE, request.namespace());
        variables.put(AgentVariables.TASK_UID, request.taskUid());
        variables.put(AgentVariables.ATTEMPT, Integer.toString(request.attempt()));
        variables.put(AgentVariables.AGENT_NAME, request.agent());
        variables.merge(AgentVariables.TYPE, config.agentType(),
                (asked, own) -> own.equals(WarmLabels.TYPE) ? asked : own);
        variables.put(AgentVariables.RESULT_FILE, folder.result().toString());
        variables.put(AgentVariables.PROGRESS, Integer.toString(request.lastPercent()));
        variables.put(AgentVariables.TRACEPARENT, request.traceparent());
        variables.put(AgentVariables.AGENT_URL, request.scriptApi().url());
        variables.put(AgentVariables.AGENT_TOKEN, request.scriptApi().token());
        if (config.gateway()) {
            addGateway(variables, request.scriptApi());
        }
        if (resumes) {
            variables.put(AgentVariables.CHECKPOINT_FILE, folder.checkpoint().toString());
        } else {
            variables.remove(AgentVariables.CHECKPOINT_FILE);
        }
        config.sharedWorkspace()
                .ifPresent(path -> variables.put(AgentVariables.SHARED_WORKSPACE, path.toString()));
        variables.putAll(config.passedOn());
        variables.put(MARKER, folder.marker());
        return variables;
    }

    /** A task that sets a vendor's address or key gets none of that vendor's variables, so that no key goes to the wrong address. */
    private static void addGateway(Map<String, String> variables, ScriptApiAccess api) {
        if (Stream.of("OPENAI_BASE_URL", "OPENAI_API_BASE", "OPENAI_API_KEY").noneMatch(variables::containsKey)) {
            variables.put("OPENAI_BASE_URL", api.url() + GatewayProtocol.MODELS);
            variables.put("OPENAI_API_KEY", api.token());
            // The Agents SDK would send the prompts to OpenAI as traces, whatever the base URL is.
            variables.putIfAbsent("OPENAI_AGENTS_DISABLE_TRACING", "1");
        }
        if (Stream.of("ANTHROPIC_BASE_URL", "ANTHROPIC_API_KEY", "ANTHROPIC_AUTH_TOKEN")
                .noneMatch(variables::containsKey)) {
            variables.put("ANTHROPIC_BASE_URL", api.url() + GatewayProtocol.PREFIX);
            variables.put("ANTHROPIC_API_KEY", api.token());
        }
    }
}
