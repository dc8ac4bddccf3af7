package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.checkpoint.CheckpointData;
import io.claudeflow.swarm.agent.document.Document;
import io.claudeflow.swarm.agent.executor.EarlierResult;
import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.llm.Entry;
import io.claudeflow.swarm.agent.llm.JsonValues;
import io.claudeflow.swarm.agent.llm.NoAnswerException;
import io.claudeflow.swarm.agent.llm.PromptData;
import io.claudeflow.swarm.agent.llm.Prompts;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.workspace.RunFiles;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.agent.v1.LlmWork;
import io.claudeflow.swarm.mesh.hivemind.WarmLabels;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects what the first entry of a step's conversation says. Blocks. */
record StepPrompt(LlmExecutor.Parts parts, StepRequest request, RunFiles files, RunOutput output) {
    /** The room that a prompt leaves for the entries after it. */
    private static final int REPLY_BYTES = 12 << 10;

    Entry.Prompt of(LlmWork work, List<EarlierResult> results, @Nullable Document document) throws IOException {
        var plain = Prompts.of(parts.model(), type(), request.script(), data(results, document),
                JsonValues.parse(work.getAnswer()).orElse(null),
                work.getChecked() && work.getToolsList().contains(BuiltInTools.SHELL)
                        ? Prompts.Work.ON_CODE
                        : work.getToolsCount() > 0 ? Prompts.Work.WITH_TOOLS : Prompts.Work.WITHOUT_TOOLS);
        var system = Stream
                .concat(Stream.of(plain.system()),
                        PromptFiles.instructions(work, request.fields(), files, output).stream())
                .collect(Collectors.joining("\n"));
        return storable(new Entry.Prompt(plain.api(), system, plain.text(), plain.model()));
    }

    /** A prompt is stored in one entry of the shared memory or, without one, in the checkpoint. */
    private Entry.Prompt storable(Entry.Prompt prompt) {
        int room = (parts.results() == null ? CheckpointData.MAX_BYTES : MemoryVariables.MAX_VALUE_BYTES) - REPLY_BYTES;
        var stored = PromptData.storable(prompt, room);
        if (!stored.equals(prompt)) {
            output
                    .warn("the parameters and earlier results in the prompt are cut to " + (room >> 10) + " KiB; "
                            + (parts.results() == null
                                    ? "with spec.memory, a swarm stores prompts of up to 1 MiB"
                                    : "combine them in several steps"));
        }
        return stored;
    }

    /** A warm agent acts as the type that the task asks for. */
    private String type() {
        var own = parts.shellConfig().agentType();
        return own.equals(WarmLabels.TYPE) ? request.environment().getOrDefault(AgentVariables.TYPE, own) : own;
    }

    private Map<String, String> data(List<EarlierResult> results, @Nullable Document document) throws IOException {
        var data = new LinkedHashMap<>(new TreeMap<>(request.parameters()));
        results.forEach(result -> data.put("result of " + result.file(), result.value()));
        // The item comes last, so that providers can cache what all items share.
        var item = files.items().item();
        if (item != null) {
            if (item.data().size() > MemoryVariables.MAX_VALUE_BYTES) {
                throw new NoAnswerException("the item has more than 1 MiB, which is too long for a prompt; split it");
            }
            data.put(PromptData.ITEM, new String(item.data().bytes(), StandardCharsets.UTF_8));
        }
        if (document != null) {
            data.put("content of the item", switch (document) {
                case Document.Text(var text) -> request.mask().on(text);
                case Document.Attachment attached -> "It is attached, as " + attached.mediaType() + ".";
            });
        }

        return data;
    }
}
