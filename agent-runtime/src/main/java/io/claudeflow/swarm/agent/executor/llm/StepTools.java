package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.executor.LlmStep;
import io.claudeflow.swarm.agent.executor.StepListener;
import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.llm.Assignment;
import io.claudeflow.swarm.agent.llm.Tool;
import io.claudeflow.swarm.agent.workspace.RunFiles;
import io.claudeflow.swarm.mesh.agent.v1.LlmWork;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.io.IOException;
import java.util.List;

/** Gives a conversation its tools, and prepares the shell if that is one of them. Blocks. */
record StepTools(LlmExecutor.Parts parts, StepRequest request, LlmStep step, ContextCalls agent, StepModel model,
        RunFiles files, StepListener listener) {
    List<Tool> of(LlmWork work, ConversationFolder folder) throws IOException {
        int maxOutput = Assignment.maxOutput(parts.model().context());
        var builtIn = new BuiltInTools(agent, step, parts.entries(),
                (command, timeout) -> folder.run(command, timeout, maxOutput),
                new FileTools(folder, request.mask(), maxOutput));
        var tools = new Toolbox(work, builtIn, model).tools(files.workspace().hasFiles(),
                listener.output()::warn);
        for (var tool : tools) {
            if (tool.name().equals(BuiltInTools.SHELL)) {
                folder.prepareShell();
            }
        }
        if (request.fields().setup() != null && !work.getToolsList().contains(BuiltInTools.SHELL)) {
            reportSkippedSetup();
        }
        return tools;
    }

    /** A prompt that follows other steps, and a candidate with its check, may well need no set-up: it is then meant for those. */
    private void reportSkippedSetup() {
        var text = "setup has not run, because the model has no shell; add --tool shell";
        if ((files.step().isEmpty() || files.step().startsWith(StepKey.SUB)) && request.inputs().results().isEmpty()) {
            listener.output().warn(text);
        } else {
            listener.output().say(text);
        }
    }
}
