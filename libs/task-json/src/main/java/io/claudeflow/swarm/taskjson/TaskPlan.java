package io.claudeflow.swarm.taskjson;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;

/** What a task means. */
public sealed interface TaskPlan {
    /** The spec has all defaults, and the warnings. */
    record Planned(TaskSpec spec) implements TaskPlan {}

    /** @param message names the field and the fix */
    record Refused(Reason reason, String message) implements TaskPlan {
        public SwarmException error() {
            return new SwarmException(reason == Reason.FORBIDDEN ? ErrorCode.FORBIDDEN : ErrorCode.INVALID, message);
        }
    }

    enum Reason {
        INVALID,
        FORBIDDEN,
        /** This release lacks it. A SwarmTask waits, as it does for the reasons above. */
        NOT_AVAILABLE,
        /** No release will run it, so a SwarmTask fails at once. */
        NOT_PLANNED
    }

    /** Throws Invalid or Forbidden. */
    default TaskSpec orThrow() {
        return switch (this) {
            case Planned(var spec) -> spec;
            case Refused refused -> throw refused.error();
        };
    }
}
