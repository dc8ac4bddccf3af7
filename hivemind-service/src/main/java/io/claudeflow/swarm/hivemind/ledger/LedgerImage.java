package io.claudeflow.swarm.hivemind.ledger;

import io.claudeflow.swarm.hivemind.ledger.client.ClientSession;
import io.claudeflow.swarm.hivemind.ledger.llm.LlmImage;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.ledger.swarm.DecisionsImage;
import io.claudeflow.swarm.hivemind.ledger.swarm.Drain;
import io.claudeflow.swarm.hivemind.ledger.swarm.Membership;
import io.claudeflow.swarm.hivemind.ledger.swarm.Register;
import io.claudeflow.swarm.hivemind.ledger.swarm.SwarmSettings;
import io.claudeflow.swarm.hivemind.ledger.task.RetryBudget;
import io.claudeflow.swarm.hivemind.ledger.task.RunHistory;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.ledger.task.TaskTotals;
import io.claudeflow.swarm.hivemind.ledger.task.Tombstone;
import io.claudeflow.swarm.mesh.hivemind.Trust;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The whole state at one moment: the content of a snapshot, and the start of a new leader's view. Lists are sorted: agents by index, tasks
 * by UID, tombstones by seq, sessions of clients by id, registers by name. Two ledgers that applied the same log have equal images.
 *
 * @param header    all single values
 * @param decisions the decisions, their totals and the queen
 * @param histories of scripts, the most recently used last
 */
public record LedgerImage(Header header, List<Agent> agents, List<Task> tasks, List<Tombstone> tombstones,
        List<ClientSession> clients, DecisionsImage decisions, List<RunHistory> histories, List<Register> registers,
        LlmImage llm) {
    public LedgerImage {
        agents = List.copyOf(agents);
        tasks = List.copyOf(tasks);
        tombstones = List.copyOf(tombstones);
        clients = List.copyOf(clients);
        histories = List.copyOf(histories);
        registers = List.copyOf(registers);
    }

    /**
     * The single values of an image.
     *
     * @param seq         the last sequence number
     * @param time        logged milliseconds
     * @param horizon     the seq of the youngest tombstone that was dropped
     * @param nextIndex   the next registration index
     * @param leaseMillis of the last leader
     * @param retries     what is left for retries
     * @param membership  how many replicas the group should have; null: not set yet
     * @param settings    the topology, and the defaults of decisions
     * @param totals      of all tasks that have ended so far
     */
    public record Header(long epoch, long seq, long time, long horizon, long nextIndex, long leaseMillis,
            RetryBudget retries, @Nullable Trust trust, @Nullable Drain drain, @Nullable Membership membership,
            SwarmSettings settings, TaskTotals totals) {}

    /** The image of a ledger that has applied nothing. */
    public static LedgerImage empty(long epoch) {
        return new LedgerImage(new Header(epoch, 0, 0, 0, 0, 5_000, RetryBudget.FULL, null, null, null,
                SwarmSettings.NONE, TaskTotals.NONE),
                List.of(), List.of(), List.of(), List.of(), DecisionsImage.NONE, List.of(), List.of(), LlmImage.NONE);
    }
}
