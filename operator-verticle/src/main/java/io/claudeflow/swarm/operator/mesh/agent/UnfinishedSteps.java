package io.claudeflow.swarm.operator.mesh.agent;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.operator.mesh.ledger.DeclaredAgents;
import io.claudeflow.swarm.operator.mesh.ledger.LedgerStateCache;
import java.time.Duration;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the outdated pod of an agent after an upgrade until the agent's steps have ended. An agent of another release gets no new step, so
 * an agent that was idle once stays idle. Any thread that may block.
 */
final class UnfinishedSteps {
    /** How long the leader's list of busy agents is used, for all agents. */
    static final Duration INTERVAL = Duration.ofSeconds(2);
    /** After this time, a pod is not kept while other steps wait for an agent. The agent's own step may be waiting for one of them. */
    static final Duration PATIENCE = Duration.ofHours(1);

    private final DeclaredAgents agents;
    private final LedgerStateCache ledger;
    private final LongSupplier nanoTime;
    private final long started;
    private volatile @Nullable BusyAgents last;

    private record BusyAgents(long nanos, Set<String> uids) {}

    UnfinishedSteps(DeclaredAgents agents, LedgerStateCache ledger, LongSupplier nanoTime) {
        this.agents = agents;
        this.ledger = ledger;
        this.nanoTime = nanoTime;
        started = nanoTime.getAsLong();
    }

    /** Whether the agent's pod has to stay. An agent that is not connected may be of another release, and may still be running its steps. */
    boolean keepPodOf(String agentUid) {
        long now = nanoTime.getAsLong();
        if (ledger.connected().contains(agentUid)
                || now - started > PATIENCE.toNanos()
                        && ledger.state().filter(state -> state.queued() > 0).isPresent()) {
            return false;
        }
        var busy = last;
        if (busy == null || now - busy.nanos() >= INTERVAL.toNanos()) {
            try {
                busy = new BusyAgents(now, agents.busy());
            } catch (SwarmException noLeader) {
                return true;
            }
            last = busy;
        }
        return busy.uids().contains(agentUid);
    }
}
