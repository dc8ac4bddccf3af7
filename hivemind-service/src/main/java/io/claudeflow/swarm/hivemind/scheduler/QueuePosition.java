package io.claudeflow.swarm.hivemind.scheduler;

import java.util.List;
import java.util.stream.Collectors;

/** Where a step stands among those that wait for the same agents. */
final class QueuePosition {
    private QueuePosition() {}

    /**
     * Estimates the position from the order in which submitters take turns: all earlier steps of the same submitter, and for each of these
     * and for the step itself one step of every other submitter, plus or minus the difference in passes.
     */
    static int of(SubmitterQueue own, WaitingStep waiting) {
        var groups = own.queue.groups;
        var submitter = own.submitter;
        var submitterQueues = groups.stream()
                .flatMap(group -> group.wanting.stream())
                .distinct()
                .flatMap(queue -> queue.turns.stream())
                .collect(Collectors.groupingBy(submitterQueue -> submitterQueue.submitter));
        long before = submitterQueues.getOrDefault(submitter, List.of())
                .stream()
                .flatMap(submitterQueue -> submitterQueue.waiting.headSet(waiting).stream())
                .limit(WaitReport.LAST)
                .count();
        long others = submitterQueues.entrySet()
                .stream()
                .filter(other -> other.getKey() != submitter)
                .mapToLong(other -> {
                    long turns = before + submitter.passes - other.getKey().passes;
                    return Math.clamp(turns, 0,
                            other.getValue().stream().mapToLong(submitterQueue -> submitterQueue.waiting.size()).sum());
                })
                .sum();
        return (int) Math.min(WaitReport.LAST, before + others + 1);
    }

}
