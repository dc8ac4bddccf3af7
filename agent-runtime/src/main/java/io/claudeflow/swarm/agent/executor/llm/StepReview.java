package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.llm.ConversationLoop;
import io.claudeflow.swarm.agent.llm.ListCalls;
import io.claudeflow.swarm.agent.llm.PieceReview;
import io.claudeflow.swarm.agent.llm.PromptTooLongException;
import io.claudeflow.swarm.agent.workspace.RunFiles;
import io.claudeflow.swarm.mesh.agent.PatchReview;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Runs the review of a patch: as an ordinary conversation if one request holds the whole patch, and otherwise in pieces. Blocks.
 *
 * @param parameters those of the review's step
 * @param schema that of the review's answer
 */
record StepReview(ListCalls calls, RunFiles files, Map<String, String> parameters, String schema) {
    /** Throws PromptTooLongException if the provider refuses the prompt for its length. */
    interface Converser {
        ConversationLoop.End converse() throws IOException;
    }

    ConversationLoop.End run(Entry.Prompt prompt, Converser converser) throws IOException {
        var inLedger = parameters.getOrDefault(PatchReview.PATCH, "");
        var fetched = inLedger.endsWith(PatchReview.CUT)
                ? files.stepChanges().reviewText(files.step().replace(StepKey.REVIEW, StepKey.CANDIDATE))
                : Optional.<String>empty();
        long maxChars = PieceReview.maxChars(calls.context());
        if (fetched.isEmpty() && !calls.conversation().hasNotes()
                && (inLedger.isEmpty() || PieceReview.length(prompt) <= maxChars)) {
            try {
                return converser.converse();
            } catch (PromptTooLongException e) {
                maxChars = PieceReview.maxChars(prompt, e);
            }
        }
        var diffs = files.stepChanges().acceptedDiffs(parameters.getOrDefault(PatchReview.REQUEST, ""));
        int number = Integer.parseInt(files.step().substring(StepKey.REVIEW.length()));
        var review = new PieceReview(calls, fetched.orElse(inLedger), parameters.getOrDefault(PatchReview.FINDING, ""),
                JsonValues.parse(schema).orElseThrow(), fetched.isPresent() ? diffs.before(number) : Set.of());
        var verdict = review.run(maxChars, fetched.isPresent());
        if (fetched.isPresent()) {
            diffs.store(number, review.accepted());
        }
        return new ConversationLoop.Answered(verdict);
    }
}
