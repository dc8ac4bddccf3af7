package io.claudeflow.swarm.taskjson;

import java.util.Map;

/**
 * Lists who can submit a task, which features each submitter may not use, and which defaults apply. In all other respects a task means the same for
 * every submitter. docs/reference/tasks.md lists these differences for users.
 */
public enum TaskSource {
    /** A SwarmTask. Its defaults are the strategy and the Jobs of the SwarmCluster. */
    SWARMTASK,
    /** A person's program, over HTTP, gRPC or the bus. */
    PERSON,
    /** A program with an agent's token. */
    AGENT,
    /**
     * A script that calls {@code swarm-agent submit}. Like a model, it submits through a protocol frame that has only a few fields. Its defaults are
     * the priority, tools, approvals, budget, flex, sandbox, network and borrowed dependencies of the task that submits it.
     */
    SCRIPT,
    /** A model that delegates. It has the defaults of a script, and also the inputs of the task that submits it. */
    MODEL;

    private static final String NEEDS_JOB = "needs a Job: submit a SwarmTask instead";
    private static final String NEEDS_KUBERNETES_RIGHTS = "needs the rights of Kubernetes: submit a SwarmTask instead";
    private static final String NEEDS_SWARMTASK = "is a field of SwarmTasks alone";

    /** The fields that need {@link #usesKubernetes}, each with the message that refuses it. The schema for clients is generated without them. */
    static final Map<String, String> SWARMTASK_ONLY = Map.ofEntries(Map.entry("execution", NEEDS_JOB),
            Map.entry("executorImage", NEEDS_JOB), Map.entry("executorRuntime", NEEDS_JOB),
            Map.entry("nodeSelector", NEEDS_JOB),
            Map.entry("persistentVolumes", NEEDS_JOB), Map.entry("resources", NEEDS_JOB),
            Map.entry("secrets", NEEDS_JOB),
            Map.entry("tolerations", NEEDS_JOB), Map.entry("inputs[].git", NEEDS_KUBERNETES_RIGHTS),
            Map.entry("inputs[].configMap", NEEDS_KUBERNETES_RIGHTS),
            Map.entry("environment[].valueFrom", NEEDS_KUBERNETES_RIGHTS), Map.entry("clusterRef", NEEDS_SWARMTASK),
            Map.entry("result", NEEDS_SWARMTASK), Map.entry("schedule", NEEDS_SWARMTASK),
            Map.entry("repositories", NEEDS_KUBERNETES_RIGHTS),
            Map.entry("pullRequest", NEEDS_KUBERNETES_RIGHTS),
            Map.entry("ttlSecondsAfterFinished", NEEDS_SWARMTASK), Map.entry("unmasked", NEEDS_SWARMTASK),
            Map.entry("subtasks[].strategy", NEEDS_SWARMTASK),
            Map.entry("cancel", "is a request of its own: POST /v1/tasks/{uid}/cancel"),
            Map.entry("rerun", "is a request of its own: POST /v1/tasks/{uid}/retry"),
            Map.entry("suspend", "is a request of its own: PATCH /v1/tasks/{uid}"));

    boolean usesKubernetes() {
        return this != PERSON && this != AGENT;
    }

    /**
     * Whether it may choose tools and reuse. A shell has its agent's token. Without this limit, it could submit a task to bypass the approvals of its
     * own task, or plant false results for reuse.
     */
    boolean trusted() {
        return this != AGENT;
    }

    public static TaskSource client(boolean person) {
        return person ? PERSON : AGENT;
    }
}
