package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.executor.StepOutcome;
import io.claudeflow.swarm.agent.recognition.ItemPictures;
import io.claudeflow.swarm.agent.result.ResultStore;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.memory.PendingAnswer;
import org.jspecify.annotations.Nullable;

/**
 * The answer of a step that may wait for the recognition of its pictures. The step's checkpoint has that answer already. A wait also stores it as a
 * {@link PendingAnswer}, so that an interrupted command can put it into its table.
 */
final class WaitingAnswer implements ItemPictures.Step {
    private final ContextCalls agent;
    private final StepKey step;
    private final @Nullable ResultStore results;
    private @Nullable String answer;

    /** @param results null: the swarm has no shared memory */
    WaitingAnswer(ContextCalls agent, StepKey step, @Nullable ResultStore results) {
        this.agent = agent;
        this.step = step;
        this.results = results;
    }

    /** @param masked the answer without the task's secrets */
    void set(String masked) {
        answer = masked;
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
        if (text != null && store != null) {
            agent.run(() -> {
                // Without the stored answer, only the table of an interrupted command lacks this row.
                var _ = store.keepText(step.taskUid(), PendingAnswer.name(step.taskUid(), step.path()), text);
            });
        }
    }
}
