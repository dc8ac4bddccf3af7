package io.claudeflow.swarm.hivemind.ledger.rules;

import io.claudeflow.swarm.hivemind.ledger.step.Assignment;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Steps by the agent that holds them. */
final class AssignedSteps {
    private final Map<String, Set<Held>> byAgent = new HashMap<>();
    /** By agent, how many of its steps it got ahead. */
    private final Map<String, Integer> ahead = new HashMap<>();
    private int count;

    /** A step that an agent holds. */
    record Held(String taskUid, String path) {
        static final Comparator<Held> ORDER = Comparator.comparing(Held::taskUid).thenComparing(Held::path);
    }

    /** Does nothing when no agent holds the step. */
    void add(Task task, Step step) {
        var holder = step.holder();
        if (holder != null) {
            byAgent.computeIfAbsent(holder.agentUid(), _ -> new HashSet<>()).add(new Held(task.uid(), step.path()));
            count++;
            countAhead(holder, 1);
        }
    }

    /** Does nothing when no agent held the step. */
    void remove(Task task, Step step) {
        var holder = step.holder();
        var steps = holder == null ? null : byAgent.get(holder.agentUid());
        if (holder != null && steps != null && steps.remove(new Held(task.uid(), step.path()))) {
            count--;
            countAhead(holder, -1);
            if (steps.isEmpty()) {
                byAgent.remove(holder.agentUid());
            }
        }
    }

    /** The steps that an agent holds: a copy, sorted by task and path. */
    List<Held> by(String agentUid) {
        var steps = byAgent.get(agentUid);
        return steps == null ? List.of() : steps.stream().sorted(Held.ORDER).toList();
    }

    private void countAhead(Assignment holder, int change) {
        if (holder.isAhead()) {
            ahead.merge(holder.agentUid(), change, (before, by) -> before + by == 0 ? null : before + by);
        }
    }

    /** Leaves out the items that the agent got ahead, because the agent itself lets these wait for a slot. */
    int load(String agentUid) {
        var steps = byAgent.get(agentUid);
        return steps == null ? 0 : steps.size() - ahead.getOrDefault(agentUid, 0);
    }

    /** Number of steps held by all agents. */
    int count() {
        return count;
    }
}
