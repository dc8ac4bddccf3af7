package io.claudeflow.swarm.hivemind.leader.term;

import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.ledger.task.TaskTotals;
import io.claudeflow.swarm.mesh.hivemind.SwarmState;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.voting.Decision;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Metrics of the leader. Called on the hive-mind's context. */
public interface LeaderMetrics {
    /** A task has ended while this replica led; {@link #totals} follows. */
    void ended(Task task);

    /** The ledger's totals of ended tasks; when this replica begins to lead, and whenever they have changed. */
    void totals(TaskTotals totals);

    /** A new task was stored in the ledger. */
    void submitted(TaskOrigin origin);

    /** The result of a message between agents: taken or refused. */
    void message(String result);

    /** The result of a ballot: {@code Counted}, or why it was not. */
    void ballot(String result);

    /** A decision was closed while this replica led; {@link #decisions} follows. */
    void decided(Decision decision);

    /**
     * Decisions, when this replica begins to lead and when one has opened or ended.
     *
     * @param closed by mode and outcome, {@code majority/Approved}, as the ledger counts them
     */
    void decisions(int open, Map<String, Long> closed);

    /** A command was written and applied, that long after it was submitted. */
    void committed(long nanos);

    /** The state of the swarm, about every second on the leader; null: this replica no longer leads. */
    void observed(@Nullable SwarmState state, Map<String, Integer> declaredByType);

    /** Connected clients, tasks in the ledger, and how many of these are pending; about every second. */
    void observed(int clients, int tasks, int pending);
}
