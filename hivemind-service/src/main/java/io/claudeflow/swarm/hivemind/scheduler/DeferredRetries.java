package io.claudeflow.swarm.hivemind.scheduler;

import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Retries whose turn came while only agents were free on which they have failed. They leave their queue, so that they do not hold up the
 * steps behind them, and get the next place at any other agent.
 */
final class DeferredRetries {
    /** Steps in one line can use the same agents, so only its first one has to be looked at. */
    private final Map<Line, LinkedHashSet<StepKey>> lines = new LinkedHashMap<>();
    private final Map<Id, Deferred> steps = new HashMap<>();

    private record Id(String taskUid, String path) {}

    private record Line(AgentRequirements requirements, Set<String> failedAt) {}

    record Deferred(WaitingStep waiting, String submitter, TaskSpec spec, AgentRequirements requirements,
            Set<String> failedAt) {
        private Line line() {
            return new Line(requirements, failedAt);
        }
    }

    void add(Deferred retry) {
        var step = retry.waiting().step();
        steps.put(new Id(step.taskUid(), step.path()), retry);
        lines.computeIfAbsent(retry.line(), _ -> new LinkedHashSet<>()).add(step);
    }

    @Nullable
    Deferred get(String taskUid, String path) {
        return steps.isEmpty() ? null : steps.get(new Id(taskUid, path));
    }

    void remove(String taskUid, String path) {
        var retry = steps.isEmpty() ? null : steps.remove(new Id(taskUid, path));
        if (retry != null) {
            lines.computeIfPresent(retry.line(), (_, line) -> {
                line.remove(retry.waiting().step());
                return line.isEmpty() ? null : line;
            });
        }
    }

    /** Offers the first steps of each line, until one is not taken. What takes a step removes it. */
    void offer(Predicate<Deferred> taken) {
        for (var line : lines.isEmpty() ? List.<LinkedHashSet<StepKey>>of() : List.copyOf(lines.values())) {
            for (boolean more = true; more && !line.isEmpty();) {
                more = taken.test(Objects.requireNonNull(get(line.getFirst().taskUid(), line.getFirst().path())));
            }
        }
    }

    List<Deferred> all() {
        return List.copyOf(steps.values());
    }

    int size() {
        return steps.size();
    }
}
