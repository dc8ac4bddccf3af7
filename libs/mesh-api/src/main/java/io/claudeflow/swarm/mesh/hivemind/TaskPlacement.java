package io.claudeflow.swarm.mesh.hivemind;

import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which agents run a task now, and why its other parts wait.
 *
 * @param agents  names of the agents that are assigned to its steps
 * @param waiting in the spec's order; empty: nothing waits
 */
public record TaskPlacement(String taskUid, TaskPhase phase, List<String> agents, List<WaitingPart> waiting) {
    public TaskPlacement {
        agents = List.copyOf(agents);
        waiting = List.copyOf(waiting);
    }

    /** Why a part waits. Reasons that only a user can resolve come first. */
    public enum Reason {
        /** No agent meets the requirements. */
        NO_MATCHING_AGENT,
        /** The agents that meet the requirements are not connected. */
        AGENTS_DISCONNECTED,
        /** A user has suspended the task. */
        SUSPENDED,
        /** The swarm is draining and accepts no new work. */
        DRAINING,
        AGENTS_BUSY,
        /** Its Job has no running pod yet. */
        JOB_STARTING,
        /** The last attempt has failed, and the next one starts after a delay. */
        BACKOFF,
        /** The subtask's limit of parallel items is reached. */
        PARALLELISM,
        /** A subtask that it depends on has not ended. */
        DEPENDENCIES,
        /** It was just assigned to an agent. */
        STARTING
    }

    /**
     * The task itself, or one of its subtasks.
     *
     * @param subtask  null: the task itself
     * @param message  the reason in words
     * @param matching the number of connected agents that meet the requirements
     * @param busy     how many of them have no free slot
     * @param position in the queue for these agents, from 1; null: not in a queue
     */
    public record WaitingPart(@Nullable String subtask, Reason reason, String message, int matching, int busy,
            @Nullable Integer position) {
        /** For a part that does not wait for agents. */
        public WaitingPart(@Nullable String subtask, Reason reason, String message) {
            this(subtask, reason, message, 0, 0, null);
        }
    }

    /** The most important reason for a user; null: nothing waits. */
    public @Nullable WaitingPart first() {
        return waiting.stream().min(Comparator.comparing(WaitingPart::reason)).orElse(null);
    }

    /** The message of {@link #first}. */
    public @Nullable String message() {
        var first = first();
        if (first == null) {
            return null;
        }
        return first.subtask() == null ? first.message() : "subtask " + first.subtask() + ": " + first.message();
    }
}
