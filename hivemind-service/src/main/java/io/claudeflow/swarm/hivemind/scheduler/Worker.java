package io.claudeflow.swarm.hivemind.scheduler;

import io.claudeflow.swarm.hivemind.ledger.step.Assignment;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A connected agent and its load. Remove it from its groups before you change what its order depends on. */
final class Worker {
    /** By rank, least load and the agent's priority; then the agent that was idle longest, so that equal agents share the work. */
    static final Comparator<Worker> ORDER = SortedSets
            .identityFirst(Comparator.comparingLong((Worker worker) -> worker.place.rank())
                    .thenComparing(Worker::byLoad)
                    .thenComparingInt(worker -> -worker.agent.declaration().priority())
                    .thenComparingLong(worker -> worker.lastUsed)
                    .thenComparingLong(worker -> worker.agent.index()));

    final Agent agent;
    final Assignment assignment;
    final PlacementPreference place;
    final TeamLoad team;
    final List<Membership> groups = new ArrayList<>();
    final int places;
    int used;
    long lastUsed;

    /** The agent's entry in the pool of one of its names. */
    record Membership(String name, FreeAgents freeAgents) {}

    Worker(Agent agent, Assignment assignment, PlacementPreference place, TeamLoad team, int used, int places) {
        this.places = places;
        this.agent = agent;
        this.assignment = assignment;
        this.place = place;
        this.team = team;
        this.used = used;
    }

    boolean free() {
        return used < places;
    }

    /** Of the queues that it may serve, the one whose turn is first; null: no step waits for it. */
    @Nullable
    StepQueue nextQueue() {
        return groups.stream()
                .map(member -> member.freeAgents().group.first)
                .filter(Objects::nonNull)
                .min(StepQueue.ORDER)
                .orElse(null);
    }

    /** Least load first; compares products to avoid a division. */
    private static int byLoad(Worker a, Worker b) {
        return Long.compare((long) a.used * b.places,
                (long) b.used * a.places);
    }
}
