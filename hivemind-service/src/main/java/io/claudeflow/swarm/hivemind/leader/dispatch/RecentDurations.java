package io.claudeflow.swarm.hivemind.leader.dispatch;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.scheduler.LearnedCosts;
import io.claudeflow.swarm.mesh.hivemind.StepDuration;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The durations of the last steps that an agent of the swarm did from beginning to end, with success. */
final class RecentDurations {
    private static final int KEPT = 1_000;

    private final Deque<StepDuration> durations = new ArrayDeque<>();

    /** @param was the step while the agent held it */
    void ended(Task task, Step was, Agent agent, int load, long millis) {
        if (agent.declaration().job() == null && was.count().resumed() == 0 && completed(task, was.path())) {
            if (durations.size() == KEPT) {
                durations.remove();
            }
            durations.add(new StepDuration(LearnedCosts.kind(task.spec().at(was.path())), agent.name(),
                    agent.declaration().type(), load, Math.max(1, millis) / 1e3));
        }
    }

    static boolean completed(Task task, String path) {
        if (path.isEmpty() && task.terminal()) {
            return task.phase() == TaskPhase.COMPLETED;
        }
        var step = task.step(path);
        return step != null && step.hasCompleted();
    }

    List<StepDuration> all() {
        return List.copyOf(durations);
    }
}
