package io.claudeflow.swarm.hivemind.leader.dispatch;

import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.Step;
import io.claudeflow.swarm.hivemind.ledger.Task;
import io.claudeflow.swarm.hivemind.scheduler.LearnedCosts;
import io.claudeflow.swarm.mesh.hivemind.StepDuration;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The durations of the last steps that an agent of the swarm did from beginning to end, with success. */
public final class RecentDurations {
    private static final int KEPT = 1_000;

    private final LedgerView view;
    private final StepsByAgent stepsByAgent;
    private final Deque<StepDuration> durations = new ArrayDeque<>();

    public RecentDurations(LedgerView view, StepsByAgent stepsByAgent) {
        this.view = view;
        this.stepsByAgent = stepsByAgent;
    }

    /** @param time logged milliseconds of the change */
    public void changed(@Nullable Task before, Task task, long time) {
        if (before == null || task.spec().place().job()) {
            return;
        }
        for (var was : before.steps()) {
            var holder = was.holder();
            var agent = holder == null || was.work().since() == Step.NEVER ? null : view.agent(holder.agentUid());
            if (agent != null && was.checkpoint() == null && completed(task, was.path())) {
                if (durations.size() == KEPT) {
                    durations.remove();
                }
                durations.add(new StepDuration(LearnedCosts.kind(task.spec().at(was.path())), agent.name(),
                        agent.declaration().type(),
                        stepsByAgent.load(agent.uid()), Math.max(1, time - was.work().since()) / 1e3));
            }
        }
    }

    private static boolean completed(Task task, String path) {
        if (path.isEmpty()) {
            return task.terminal() && task.phase() == TaskPhase.COMPLETED;
        }
        var step = task.step(path);
        return step != null && step.end() != null && step.end().kind() == Step.End.Kind.COMPLETED;
    }

    public List<StepDuration> all() {
        return List.copyOf(durations);
    }
}
