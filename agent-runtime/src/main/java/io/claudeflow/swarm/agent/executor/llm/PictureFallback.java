package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.llm.Conversation;
import io.claudeflow.swarm.agent.llm.ConversationLoop;
import io.claudeflow.swarm.agent.llm.ConversationStore;
import io.claudeflow.swarm.agent.llm.NoAnswerException;
import io.claudeflow.swarm.documents.Document;
import io.claudeflow.swarm.documents.KeptWarnings;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a step's conversation with the pictures of its item. If the provider refuses them, it begins again with the text that was recognised in them.
 * No other model gets that text, so that the lookup has an independent reading. Blocks.
 *
 * @param checkpoint gives the conversation that has just ended; null: it was empty
 */
record PictureFallback(StepSources sources, ConversationStore store, Prompter prompter,
        Supplier<@Nullable String> checkpoint) {
    /** Builds the step's prompt. */
    interface Prompter {
        /** @param recognized null: the model gets the document with its pictures */
        StepPrompt with(Document.@Nullable Text recognized) throws IOException;
    }

    /** Runs the conversation. */
    interface Converser {
        /** @param stored the checkpoint to continue from; empty: the conversation is new */
        ConversationLoop.End converse(StepPrompt prompt, Optional<String> stored) throws IOException;
    }

    /** @param resumed the checkpoint of an earlier attempt */
    ConversationLoop.End run(Optional<String> resumed, Converser converser) throws IOException {
        var prompt = prompter.with(null);
        sources.beginRecognition();
        if (resumed.isPresent() && sources.hasScans() && new Conversation(store, resumed.get()).all(Entry.Prompt.class)
                .anyMatch(StepPrompt::hasRecognizedText)) {
            var text = sources.recognizedText();
            if (text.isPresent()) {
                return onText(text.get(), resumed, converser);
            }
            if (!new Conversation(store, resumed.get()).hasReply()) {
                return converser.converse(prompt, withoutPrompt(resumed));
            }
            // The stored conversation has the recognised text, and a reply that is paid for.
            sources.output().warn(KeptWarnings.GOT_RECOGNIZED_TEXT);
            return converser.converse(prompt, resumed);
        }
        if (!prompt.hasPictures() || !sources.recognition().hasService() || !sources.hasScans()) {
            return converser.converse(prompt, resumed);
        }
        try {
            prompt.requirePictures(true);
            return converser.converse(prompt, resumed);
        } catch (NoAnswerException e) {
            if (!e.picturesRefused()) {
                throw e;
            }
            var refused = Optional.ofNullable(checkpoint.get());
            var text = sources.recognizedText();
            if (text.isPresent()) {
                return onText(text.get(), withoutPrompt(refused), converser);
            }
            prompt.requirePictures(false);
            return converser.converse(prompt, refused);
        }
    }

    private ConversationLoop.End onText(Document.Text text, Optional<String> stored, Converser converser)
            throws IOException {
        sources.output().warn(KeptWarnings.GOT_RECOGNIZED_TEXT);
        return converser.converse(prompter.with(text), stored);
    }

    /** The parts that the model has read stay, because they are paid for. */
    private Optional<String> withoutPrompt(Optional<String> stored) {
        return stored.map(json -> new Conversation(store, json).restarted())
                .filter(conversation -> !conversation.isEmpty())
                .map(Conversation::json);
    }
}
