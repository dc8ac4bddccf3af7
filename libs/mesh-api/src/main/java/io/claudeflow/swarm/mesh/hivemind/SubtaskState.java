package io.claudeflow.swarm.mesh.hivemind;

import io.claudeflow.swarm.kit.text.EnumNames;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a subtask.
 *
 * @param phase   a summary of its steps' phases
 * @param done    the number of steps that have ended, out of {@code of}
 * @param agents  names of the agents that run it or ran it last
 * @param message of the last step that failed
 */
public record SubtaskState(String name, Phase phase, int done, int of, List<String> agents,
        @Nullable String message) {
    public SubtaskState {
        agents = List.copyOf(agents);
    }

    /** The phases of tasks, and two that only subtasks have. */
    public enum Phase {
        /** Waits for subtasks that it depends on. */
        BLOCKED,
        PENDING,
        RUNNING,
        COMPLETED,
        /** Its condition was false. */
        SKIPPED,
        FAILED,
        CANCELLED;

        /** In Kubernetes' spelling: {@code Completed}. */
        public String word() {
            return EnumNames.pascal(this);
        }
    }
}
