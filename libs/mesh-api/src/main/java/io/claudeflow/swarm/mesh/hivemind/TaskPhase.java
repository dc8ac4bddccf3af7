package io.claudeflow.swarm.mesh.hivemind;

/** The phase of a task. The last three are final. */
public enum TaskPhase {
    PENDING,
    RUNNING,
    SUSPENDED,
    COMPLETED,
    FAILED,
    CANCELLED;

    public boolean terminal() {
        return this == COMPLETED || this == FAILED || this == CANCELLED;
    }
}
