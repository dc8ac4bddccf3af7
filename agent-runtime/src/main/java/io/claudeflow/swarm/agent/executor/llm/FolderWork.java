package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.llm.ConversationLoop;
import io.claudeflow.swarm.agent.llm.NoAnswerException;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.workspace.ProtectedFileException;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.mesh.agent.PatchReview;
import io.claudeflow.swarm.mesh.agent.v1.LlmWork;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a conversation until its folder can be stored. The model is sent back to work if it has changed no file, has dropped code, or has changed a
 * protected file. Blocks.
 *
 * @param added is told of each new entry
 */
record FolderWork(ConversationLoop loop, ConversationFolder folder, LlmWork work, SecretMask mask, RunOutput output,
        Consumer<Entry> added) {
    /** @param beforeTest the entries to whose answer the step returns, because it withdraws a test; null: the model works */
    ConversationLoop.End run(@Nullable List<Entry> beforeTest) throws IOException {
        while (true) {
            ConversationLoop.End end;
            try {
                end = beforeTest == null
                        ? loop.run(added)
                        : loop.lastAnswer(beforeTest)
                                .orElseThrow(() -> new NoAnswerException(
                                        "the conversation no longer has the answer that had passed"));
            } catch (SwarmException e) {
                return keepUnfinished(e);
            }
            try {
                if (end instanceof ConversationLoop.Answered) {
                    if (beforeTest == null && sendsBack()) {
                        continue;
                    }
                    folder.store();
                }
                return end;
            } catch (ProtectedFileException e) {
                // Such a patch never reaches its check, so it would get no repair.
                if (!work.getChecked() || !loop.reject(mask.on(String.valueOf(e.getMessage())), added)) {
                    throw e;
                }
            }
        }
    }

    private boolean sendsBack() throws IOException {
        return work.getExpectsPatch() && work.getTestRequest().isEmpty() && !folder.hasNewChanges()
                && loop.remindOfPatch(added)
                || folder.droppedCode().filter(loss -> loop.askToRestore(mask.on(loss), added)).isPresent();
    }

    /** The edits that were paid for go to the check, although the budget has stopped the model. Any other failure is thrown. */
    private ConversationLoop.End keepUnfinished(SwarmException failure) throws IOException {
        if (!failure.code().equals(GatewayProtocol.BUDGET_SPENT) || !work.getKeepsUnfinished()
                || !work.getAnswer().isEmpty() || !folder.hasNewChanges()) {
            throw failure;
        }
        folder.store();
        output.warn("its work has ended early: " + failure.getMessage());
        return new ConversationLoop.Answered(PatchReview.UNFINISHED);
    }
}
