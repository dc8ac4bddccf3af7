package io.claudeflow.swarm.hivemind.scheduler;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Groups with a free place and a waiting step, ordered by whose turn is first. The order depends on the waiting steps and on the free
 * agents, so both are changed only through this class.
 */
final class ReadyGroups {
    private final TreeSet<AgentGroup> ready = new TreeSet<>(
            Comparator.comparing((AgentGroup group) -> Objects.requireNonNull(group.first), StepQueue.ORDER)
                    .thenComparingLong(group -> group.number));

    /** The group whose turn is first, of those that may get a step; null: nothing can be placed. */
    @Nullable
    AgentGroup first(Predicate<AgentGroup> allowed) {
        for (var group : ready) {
            if (allowed.test(group)) {
                return group;
            }
        }
        return null;
    }

    void extract(Worker worker) {
        if (!worker.free()) {
            return;
        }
        for (var member : worker.groups) {
            var freeAgents = member.freeAgents();
            if (freeAgents.first() != worker) {
                freeAgents.free.remove(worker);
            } else if (freeAgents.free.size() > 1) {
                freeAgents.group.free.remove(freeAgents);
                freeAgents.free.remove(worker);
                freeAgents.group.free.add(freeAgents);
            } else {
                update(freeAgents.group, () -> freeAgents.group.free.remove(freeAgents));
                freeAgents.team.closed(freeAgents);
                freeAgents.free.remove(worker);
            }
        }
    }

    void insert(Worker worker) {
        if (!worker.free()) {
            return;
        }
        for (var member : worker.groups) {
            var freeAgents = member.freeAgents();
            if (freeAgents.free.isEmpty()) {
                freeAgents.free.add(worker);
                freeAgents.team.opened(freeAgents);
                update(freeAgents.group, () -> freeAgents.group.free.add(freeAgents));
            } else if (SortedSets.before(freeAgents.free, worker)) {
                freeAgents.free.add(worker);
            } else {
                freeAgents.group.free.remove(freeAgents);
                freeAgents.free.add(worker);
                freeAgents.group.free.add(freeAgents);
            }
        }
    }

    /** Changes the waiting steps of a submitter's queue; the queue's place in the order changes only if its first step does. */
    void update(SubmitterQueue submitterQueue, WaitingStep changed, Runnable change) {
        if (SortedSets.before(submitterQueue.waiting, changed)) {
            change.run();
        } else {
            extract(submitterQueue);
            change.run();
            insert(submitterQueue);
        }
    }

    void extract(SubmitterQueue submitterQueue) {
        if (!submitterQueue.waiting.isEmpty()) {
            update(submitterQueue.queue, submitterQueue, () -> submitterQueue.queue.turns.remove(submitterQueue));
        }
    }

    void insert(SubmitterQueue submitterQueue) {
        if (!submitterQueue.waiting.isEmpty()) {
            submitterQueue.first = submitterQueue.waiting.first();
            update(submitterQueue.queue, submitterQueue, () -> submitterQueue.queue.turns.add(submitterQueue));
        }
    }

    /** Changes the submitters of a demand's queue; its place among its groups changes only if the first submitter does. */
    private void update(StepQueue queue, SubmitterQueue changed, Runnable change) {
        if (SortedSets.before(queue.turns, changed)) {
            change.run();
            return;
        }
        if (!queue.turns.isEmpty()) {
            queue.groups.forEach(group -> update(group, queue, () -> group.wanting.remove(queue)));
        }
        change.run();
        queue.first = SortedSets.of(queue.turns);
        if (queue.first != null) {
            queue.groups.forEach(group -> update(group, queue, () -> group.wanting.add(queue)));
        }
    }

    /** Changes the queues of a group; its place in the order changes only if the first queue does. */
    private void update(AgentGroup group, StepQueue changed, Runnable change) {
        if (SortedSets.before(group.wanting, changed)) {
            change.run();
        } else {
            update(group, () -> {
                change.run();
                group.first = SortedSets.of(group.wanting);
            });
        }
    }

    /** Changes a group, and removes it from the order meanwhile. */
    void update(AgentGroup group, Runnable change) {
        if (group.ready()) {
            ready.remove(group);
        }
        change.run();
        if (group.ready()) {
            ready.add(group);
        }
    }

    /** Lets a queue use a group that it admits, unless it has groups of a better tier. */
    void link(StepQueue queue, AgentGroup group) {
        if (!queue.requirements.admits(group.like) || !group.profile.takes().fits(queue.requirements)) {
            return;
        }
        queue.matching.add(group);
        if (queue.tier(group) < queue.tier()) {
            List.copyOf(queue.groups).forEach(other -> dismiss(queue, other));
        }
        if (queue.tier(group) <= queue.tier()) {
            engage(queue, group);
        }
    }

    void unlink(StepQueue queue, AgentGroup group) {
        queue.matching.remove(group);
        if (dismiss(queue, group) && queue.groups.isEmpty()) {
            int best = queue.matching.stream().mapToInt(queue::tier).min().orElse(0);
            queue.matching.stream().filter(other -> queue.tier(other) == best).forEach(other -> engage(queue, other));
        }
    }

    private void engage(StepQueue queue, AgentGroup group) {
        queue.groups.add(group);
        if (!queue.turns.isEmpty()) {
            update(group, () -> {
                group.wanting.add(queue);
                group.first = group.wanting.first();
            });
        }
    }

    private boolean dismiss(StepQueue queue, AgentGroup group) {
        if (!queue.groups.remove(group)) {
            return false;
        }
        if (!queue.turns.isEmpty()) {
            update(group, () -> {
                group.wanting.remove(queue);
                group.first = SortedSets.of(group.wanting);
            });
        }
        return true;
    }

}
