package io.claudeflow.swarm.mesh.hivemind;

/** Where a task was submitted, which decides who has to acknowledge its end. */
public enum TaskOrigin {
    /** A SwarmTask resource: kept until the mesh operator has acknowledged its final state. */
    KUBERNETES,
    /** The event bus or an API: exists in the ledger only. */
    CLIENT
}
