package io.claudeflow.swarm.hivemind.scheduler;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Waiting steps with the same demand, by submitter, and the groups of agents that match it. */
final class StepQueue {
    /** By whose turn it is. Remove a queue from every sorted set before you change its turn. */
    static final Comparator<StepQueue> ORDER = Comparator.comparing(queue -> Objects.requireNonNull(queue.first),
            SubmitterQueue.ORDER);

    final AgentRequirements requirements;
    final Map<String, SubmitterQueue> submitterQueues = new HashMap<>();
    final TreeSet<SubmitterQueue> turns = new TreeSet<>(SubmitterQueue.ORDER);
    /** The first of {@link #turns}. */
    @Nullable
    SubmitterQueue first;
    /** The groups that get its steps: those of the matching ones with the lowest {@link #tier}. */
    final List<AgentGroup> groups = new ArrayList<>();
    final List<AgentGroup> matching = new ArrayList<>();

    StepQueue(AgentRequirements requirements) {
        this.requirements = requirements;
    }

    /** 0 for its first choice: reserves for steps that gather results, all others for other steps. Avoided agents are the last choice. */
    int tier(AgentGroup group) {
        return (group.profile.reserve() == requirements.gathers() ? 0 : 1)
                + (requirements.avoided().contains(group.profile.avoidedPod()) ? 2 : 0);
    }

    /** The tier of the groups that get its steps. */
    int tier() {
        return groups.isEmpty() ? Integer.MAX_VALUE : tier(groups.getFirst());
    }

    boolean serves(Worker worker) {
        return worker.groups.stream().anyMatch(member -> groups.contains(member.freeAgents().group));
    }

    int members() {
        return groups.stream().mapToInt(group -> group.members).sum();
    }

    /** As {@link #best}, but none of these pods. */
    @Nullable
    Worker bestExcept(Set<String> pods) {
        return groups.stream()
                .flatMap(group -> group.free.stream()
                        .flatMap(team -> team.free.stream())
                        .filter(worker -> !pods.contains(worker.assignment.podUid()))
                        .limit(1))
                .min(Comparator.comparingInt((Worker worker) -> -requirements.fitness(worker.agent.declaration()))
                        .thenComparing(Worker.ORDER))
                .orElse(null);
    }

    /** Whether no step waits. */
    boolean idle() {
        return submitterQueues.isEmpty();
    }

    /** The best agent with a free place: most preferred words, then the order within a group; null: none is free. */
    @Nullable
    Worker best() {
        FreeAgents best = null;
        int most = 0;
        for (var group : groups) {
            if (group.free.isEmpty()) {
                continue;
            }
            var first = group.free.first();
            int fitness = requirements.fitness(group.like);
            if (best == null || fitness > most || fitness == most && FreeAgents.ORDER.compare(first, best) < 0) {
                best = first;
                most = fitness;
            }
        }
        return best == null ? null : best.first();
    }
}
