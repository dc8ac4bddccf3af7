package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.executor.StepListener;
import io.claudeflow.swarm.agent.executor.StepOutcome;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.recognition.ItemPictures;
import io.claudeflow.swarm.agent.result.LongResults;
import io.claudeflow.swarm.agent.result.ResultStore;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.hivemind.ItemSources;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.memory.PendingAnswer;
import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;

/**
 * The answer of a step that may wait for the recognition of its pictures. The step's checkpoint has that answer already. A wait also stores it as a
 * {@link PendingAnswer}, so that an interrupted command can put it into its table, and keeps it for reuse, so that no later task pays for it again.
 */
final class WaitingAnswer implements ItemPictures.Step {
    private final ContextCalls agent;
    private final StepKey step;
    private final @Nullable ResultStore results;
    private final StepListener listener;
    private @Nullable String answer;
    /** Null: the answer is not to be kept for reuse. */
    private @Nullable ItemSources doubts;

    /** @param results null: the swarm has no shared memory */
    WaitingAnswer(ContextCalls agent, StepKey step, @Nullable ResultStore results, StepListener listener) {
        this.listener = listener;
        this.agent = agent;
        this.step = step;
        this.results = results;
    }

    /** @param masked the answer without the task's secrets */
    void set(String masked) {
        answer = masked;
    }

    /** Lets a wait keep the answer for reuse, with these doubts about its lists. */
    void keepWith(Doubts ofLists) {
        doubts = SourceVerdict.notChecked("").with(ofLists.masked(listener.output().mask()::on), "item").sources();
    }

    @Override
    public boolean isRunning() {
        return agent.stopped().isEmpty();
    }

    @Override
    public boolean hasTimedOut() {
        return agent.stopped().filter(outcome -> outcome.end() == StepOutcome.End.TIMED_OUT).isPresent();
    }

    @Override
    public void waits() {
        var text = answer;
        var store = results;
        var kept = doubts;
        if (text != null && store != null) {
            agent.run(() -> {
                if (kept != null) {
                    keepForReuse(store, text, kept);
                }
                // Without the stored answer, only the table of an interrupted command lacks this row.
                var _ = store.keepText(step.taskUid(), PendingAnswer.name(step.taskUid(), step.path()), text);
            });
        }
    }

    /** It makes one attempt and reports no failure, because the step's end keeps the answer again. */
    private void keepForReuse(ResultStore store, String text, ItemSources kept) {
        var _ = new LongResults(Future::succeededFuture, store)
                .show(step.taskUid(), text, AgentVariables.MAX_RESULT_BYTES, () -> false, new RunOutput(_ -> {}))
                .onSuccess(shown -> listener.keepEarly(shown, listener.output().earlyReport(shown.flaw(), kept)));
    }
}
