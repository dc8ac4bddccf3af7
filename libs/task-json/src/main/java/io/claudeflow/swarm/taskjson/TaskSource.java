package io.claudeflow.swarm.taskjson;

import java.util.List;
import java.util.Map;

/**
 * Lists who can submit a task, which features each submitter may not use, and which defaults apply. In all other respects a task means the same for
 * every submitter. docs/reference/tasks.md lists these differences for users.
 */
public enum TaskSource {
    /** A SwarmTask. */
    SWARMTASK(Defaults.SWARM),
    /** A person's program, over HTTP, gRPC or the bus. */
    PERSON(Defaults.NONE, Limit.NO_KUBERNETES),
    /** A program with an agent's token. */
    AGENT(Defaults.NONE, Limit.NO_KUBERNETES, Limit.NO_TOOLS_OR_REUSE),
    /** A script that calls {@code swarm-agent submit}. Like a model, it submits through a protocol frame that has only a few fields. */
    SCRIPT(Defaults.PARENT),
    /** A model that delegates. */
    MODEL(Defaults.PARENT_AND_INPUTS);

    private static final String NEEDS_JOB = "needs a Job: submit a SwarmTask instead";
    private static final String NEEDS_KUBERNETES_RIGHTS = "needs the rights of Kubernetes: submit a SwarmTask instead";
    private static final String NEEDS_SWARMTASK = "is a field of SwarmTasks alone";

    /** The fields that {@link Limit#NO_KUBERNETES} excludes, each with the message that refuses it. The schema for clients is generated without them. */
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

    final Defaults defaults;
    final boolean usesKubernetes;
    final boolean trusted;

    /** Where the defaults come from for the fields that a task leaves out. */
    enum Defaults {
        NONE,
        /** The strategy and the Jobs of the SwarmCluster. */
        SWARM,
        /** The priority, tools, approvals, budget, sandbox, network and borrowed dependencies of the task that submits it. */
        PARENT,
        /** Everything in {@link #PARENT}, and also the inputs of the task that submits it. */
        PARENT_AND_INPUTS
    }

    private enum Limit {
        NO_KUBERNETES,
        /**
         * A shell has its agent's token. Without this limit, it could submit a task to bypass the approvals of its own task, or plant false results for
         * reuse.
         */
        NO_TOOLS_OR_REUSE
    }

    TaskSource(Defaults defaults, Limit... limits) {
        this.defaults = defaults;
        usesKubernetes = !List.of(limits).contains(Limit.NO_KUBERNETES);
        trusted = !List.of(limits).contains(Limit.NO_TOOLS_OR_REUSE);
    }

    public static TaskSource client(boolean person) {
        return person ? PERSON : AGENT;
    }
}
