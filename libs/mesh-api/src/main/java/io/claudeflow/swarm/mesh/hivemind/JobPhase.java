package io.claudeflow.swarm.mesh.hivemind;

/** The state of an attempt's Job, as the operator observes it. */
public enum JobPhase {
    /** The container is running. Reported for foreign images only, because the agent reports for itself. */
    STARTED,
    /** The container has ended with exit code 0. Reported for foreign images only. */
    SUCCEEDED,
    /** The container has ended with another exit code, or the pod could not be started. */
    FAILED,
    /** The pod has disappeared before its container ended: deleted, evicted, or lost with its node. */
    GONE
}
