package io.claudeflow.swarm.mesh.hivemind;

/** Where a task's steps run. */
public enum StepPlace {
    /** On an agent of the swarm. */
    AGENT,
    /** In the pod of a Job, one per attempt, in which our agent runs only that step. */
    JOB,
    /** In the pod of a Job with a foreign image that has no agent, so that only its pod's state is known. */
    FOREIGN_JOB;

    public boolean job() {
        return this != AGENT;
    }
}
