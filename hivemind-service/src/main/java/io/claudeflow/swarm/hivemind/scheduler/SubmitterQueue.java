package io.claudeflow.swarm.hivemind.scheduler;

import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The waiting steps of one submitter in one queue. Remove it from every sorted set before you change what its order depends on. */
final class SubmitterQueue {
    /**
     * Orders the queues by whose turn it is. This is fair queueing by passes (Waldspurger, Weihl: Stride Scheduling, 1995): each placement costs
     * its submitter one pass, and fewer passes go first. One point of priority is worth one pass, so an urgent step overtakes those of others
     * for a while; a submitter that marks all its steps as urgent is served earlier once, but does not get a larger share.
     */
    static final Comparator<SubmitterQueue> ORDER = Comparator.comparingLong(SubmitterQueue::turn)
            .thenComparing(SubmitterQueue::first, WaitingStep.ORDER);

    final StepQueue queue;
    final Submitter submitter;
    final TreeSet<WaitingStep> waiting = new TreeSet<>(WaitingStep.ORDER);
    /** The first waiting step, cached because comparisons read it far more often than it changes. */
    @Nullable
    WaitingStep first;

    SubmitterQueue(StepQueue queue, Submitter submitter) {
        this.queue = queue;
        this.submitter = submitter;
    }

    private long turn() {
        return submitter.passes - first().priority();
    }

    private WaitingStep first() {
        return Objects.requireNonNull(first);
    }

    /** An account whose steps are placed. */
    static final class Submitter {
        /** The maximum number of a submitter's queues that are re-sorted per placement, on average. */
        private static final int QUEUES_PER_PASS = 16;

        final String name;
        final Set<SubmitterQueue> submitterQueues = new LinkedHashSet<>();
        long passes;
        private int uncountedPlacements;

        Submitter(String name, long passes) {
            this.name = name;
            this.passes = passes;
        }

        /** The submitter that a task's placements are charged to: the one that its label names, or else the person who submitted it, or else its account. */
        static String nameOf(Task.About task) {
            return task.submittedBy().isEmpty() || task.submitter().startsWith(HivemindCommand.SubmitTask.LABELLED)
                    ? task.submitter()
                    : HivemindCommand.SubmitTask.LABELLED + task.submittedBy();
        }

        /**
         * Counts a placement. Returns whether to add the uncounted ones to {@link #passes} now: a submitter that waits in many queues is re-sorted less often, so
         * that the cost per placement stays the same.
         */
        boolean due() {
            return ++uncountedPlacements * QUEUES_PER_PASS >= submitterQueues.size();
        }

        /** Adds the uncounted placements. Remove the submitter's queues from all sorted sets first. */
        void settle() {
            passes += uncountedPlacements;
            uncountedPlacements = 0;
        }
    }
}
