package io.claudeflow.swarm.hivemind.leader;

import io.claudeflow.swarm.hivemind.leader.term.LeaderMetrics;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.ledger.task.TaskTotals;
import io.claudeflow.swarm.mesh.hivemind.SwarmState;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.voting.Decision;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Metrics that are not recorded. */
public final class NoMeters implements LeaderMetrics {
    @Override
    public void ended(Task task) {}

    @Override
    public void totals(TaskTotals totals) {}

    @Override
    public void submitted(TaskOrigin origin) {}

    @Override
    public void observed(int clients, int tasks, int pending) {}

    @Override
    public void message(String result) {}

    @Override
    public void ballot(String result) {}

    @Override
    public void decided(Decision decision) {}

    @Override
    public void decisions(int open, Map<String, Long> closed) {}

    @Override
    public void committed(long nanos) {}

    @Override
    public void observed(@Nullable SwarmState state, Map<String, Integer> declaredByType) {}
}
