package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.executor.StepListener;
import io.claudeflow.swarm.agent.llm.Model;
import io.claudeflow.swarm.agent.llm.PartReader;
import io.claudeflow.swarm.documents.Document;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Connects a {@link PartReader} with the prompt, the model and the log of its step. */
record StepParts(StepPrompt prompts, StepModel gateway, boolean item, StepListener listener,
        Consumer<Entry> log) implements PartReader.Host {
    @Override
    public Entry.Prompt prompt(Document data, boolean notes) {
        return prompts.with(data, notes);
    }

    @Override
    public Entry.Prompt partPrompt(Document data, boolean notes, String label) {
        return prompts.onPart(data, notes, label);
    }

    @Override
    public Model model(Document.@Nullable Attachment attachment) {
        return gateway.with(attachment, item);
    }

    @Override
    public void finished(Entry.Part part) {
        log.accept(part);
        listener.progress(-1, "has read " + part.label());
    }

    @Override
    public void warn(String warning) {
        listener.output().warn(warning);
    }
}
