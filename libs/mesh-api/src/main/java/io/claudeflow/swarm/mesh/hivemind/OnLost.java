package io.claudeflow.swarm.mesh.hivemind;

/** What happens to a step whose agent was lost. */
public enum OnLost {
    /** The step runs again on another agent (at least once). */
    RETRY,
    /** The step must not run twice, so the task fails. */
    NEVER
}
