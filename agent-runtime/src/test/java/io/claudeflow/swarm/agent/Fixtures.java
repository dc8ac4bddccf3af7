package io.claudeflow.swarm.agent;

import io.claudeflow.swarm.agent.executor.AgentFields;
import io.claudeflow.swarm.agent.executor.Limits;
import io.claudeflow.swarm.agent.executor.StepInputs;
import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.executor.shell.ShellConfig;
import io.claudeflow.swarm.agent.script.ScriptApiAccess;
import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.AgentModel.Choice;
import io.claudeflow.swarm.sandbox.Volumes;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates the records of this module's tests, with empty values for the components that most tests do not need. */
public final class Fixtures {
    private Fixtures() {}

    /** For a script. */
    public static StepRequest stepRequest(String task, String namespace, String taskUid, int attempt, String agent,
            String script, Map<String, String> parameters, Map<String, String> environment, Limits limits,
            int lastPercent, String traceparent, ScriptApiAccess scriptApi, StepInputs inputs) {
        return new StepRequest(task, namespace, taskUid, attempt, agent, script, parameters, environment, limits,
                lastPercent, traceparent, scriptApi, inputs, null, () -> SecretMask.NONE, AgentFields.NONE);
    }

    /** For a swarm without a language model. */
    public static ShellConfig shellConfig(Path workspace, String path, String language, String agentType,
            Optional<Path> sharedWorkspace, Map<String, String> passedOn, Volumes volumes) {
        return new ShellConfig(workspace, path, language, agentType, sharedWorkspace, passedOn, volumes, false,
                List.of(), Map.of(), null, false);
    }

    /** For a model that takes no PDFs. */
    public static AgentModel agentModel(Choice choice, @Nullable Integer context, @Nullable String instructions,
            List<String> specialization, @Nullable String cognitivePattern) {
        return new AgentModel(choice, context, instructions, specialization, cognitivePattern, null);
    }
}
