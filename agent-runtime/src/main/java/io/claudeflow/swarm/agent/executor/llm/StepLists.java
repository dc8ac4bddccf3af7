package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.llm.AnswerCutException;
import io.claudeflow.swarm.agent.llm.ConversationLoop;
import io.claudeflow.swarm.agent.llm.ListCalls;
import io.claudeflow.swarm.agent.llm.ListReader;
import io.claudeflow.swarm.agent.llm.ListSchema;
import io.claudeflow.swarm.agent.llm.LongInput;
import io.claudeflow.swarm.agent.llm.PartReader;
import io.claudeflow.swarm.agent.llm.RowRequest;
import io.claudeflow.swarm.agent.llm.WholeInput;
import io.claudeflow.swarm.documents.Passage;
import io.claudeflow.swarm.mesh.agent.v1.LlmWork;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sees to it that the lists of a step's answer are complete, or in doubt. One thread; blocks. */
final class StepLists {
    private static final String KEPT = "this answer was kept from an earlier run (swarm task retry with --item pays for a new one, and asks for such rows)";

    private final LlmWork work;
    private final StepSources sources;
    private final ListSchema schema;
    private final List<String> doubts = new ArrayList<>();
    private @Nullable List<Passage> passages;

    /** Runs the step's own conversation. */
    interface Converser {
        /** @param inParts reads an input that is too long for one request; null: the model takes notes on its parts */
        ConversationLoop.End converse(ConversationLoop.CutPolicy cuts,
                PartReader.@Nullable Divider<ConversationLoop.End> inParts) throws IOException;
    }

    StepLists(LlmWork work, StepSources sources) {
        this.work = work;
        this.sources = sources;
        schema = ParsedSchema.of(work.getAnswer()).lists();
    }

    /** The reasons to check the answer that {@link #converse} has returned. */
    Doubts doubts() {
        return new Doubts(List.copyOf(doubts), Map.of());
    }

    /**
     * No model is called for a kept answer.
     *
     * @param kept the doubts that were kept with it; null: its lists were not looked at
     */
    Doubts ofKept(String answer, @Nullable List<String> kept) {
        if (kept != null) {
            doubts.addAll(kept);
        } else if (looksForRows()) {
            JsonValues.parse(answer).ifPresent(value -> doubts.addAll(RowRequest.doubts(value, schema, passages())));
            if (!doubts.isEmpty()) {
                doubts.add(KEPT);
            }
        }
        return doubts();
    }

    private boolean looksForRows() {
        return sources.wanted() && schema.hasLists();
    }

    ConversationLoop.End converse(ListCalls calls, StepPrompt prompt, Converser converser) throws IOException {
        doubts.clear();
        if (!schema.hasLists()) {
            return converser.converse(ConversationLoop.CutPolicy.ASK_AGAIN, null);
        }
        var end = answer(calls, prompt, converser);
        return looksForRows() && end instanceof ConversationLoop.Answered(var text)
                ? answered(new RowRequest(calls, schema, passages()).complete(text))
                : end;
    }

    private ConversationLoop.End answer(ListCalls calls, StepPrompt prompt, Converser converser) throws IOException {
        // The answers of items are not divided, because a question over all of them may rank or group them.
        LongInput input = sources.files().items().isItem() ? prompt.longInput() : null;
        var reader = new ListReader(calls, schema, input == null ? new WholeInput(prompt.attachment()) : input);
        if (reader.hasBegun()) {
            return answered(reader.resume(this::pages));
        }
        // The parts get no tools. A coordinator has the tool tasks without being asked.
        boolean needsTools = work.getToolsList().stream().anyMatch(tool -> !tool.equals(LlmSettings.TASKS));
        try {
            var end = converser.converse(reader::takesOver,
                    input == null || needsTools ? null : units -> answered(reader.inParts(units, this::pages)));
            if (input != null && calls.conversation().hasNotes() && !reader.hasBegun()) {
                doubts.add("its lists were merged from notes, and may lack rows");
            }
            return end;
        } catch (AnswerCutException e) {
            return answered(reader.afterCut(e.text(), this::pages));
        }
    }

    private ConversationLoop.End answered(ListCalls.Completed completed) {
        doubts.addAll(completed.doubts());
        return new ConversationLoop.Answered(completed.answer());
    }

    private List<String> pages() {
        return passages().stream().filter(passage -> passage.file().isEmpty()).map(Passage::text).toList();
    }

    private List<Passage> passages() {
        if (passages == null) {
            passages = sources.readablePassages();
        }
        return passages;
    }
}
