package io.claudeflow.swarm.taskjson;

import java.util.List;
import java.util.Map;

/**
 * The table of who submits a task, what they may not use, and which defaults apply. In all other respects a task means the same for each of
 * them. docs/tasks.md shows this table to users.
 */
public enum TaskSource {
    /** A SwarmTask. */
    SWARMTASK(Defaults.SWARM),
    /** A person's program, over HTTP, gRPC or the bus. */
    PERSON(Defaults.NONE, Limit.NO_KUBERNETES),
    /** A program with an agent's token. */
    AGENT(Defaults.NONE, Limit.NO_KUBERNETES, Limit.NO_TOOLS_OR_REUSE),
    /** {@code swarm-agent submit}. Like a model, it has a frame with only a few fields. */
    SCRIPT(Defaults.PARENT),
    /** A model that delegates. */
    MODEL(Defaults.PARENT_AND_INPUTS);

    private static final String JOB = "needs a Job: submit a SwarmTask instead";
    private static final String RIGHTS = "needs the rights of Kubernetes: submit a SwarmTask instead";
    private static final String RESOURCE = "is a field of SwarmTasks alone";

    /** The fields that {@link Limit#NO_KUBERNETES} excludes, with their refusals. The schema for clients is generated without them. */
    static final Map<String, String> SWARMTASK_ONLY = Map.ofEntries(Map.entry("execution", JOB),
            Map.entry("executorImage", JOB), Map.entry("executorRuntime", JOB), Map.entry("nodeSelector", JOB),
            Map.entry("persistentVolumes", JOB), Map.entry("resources", JOB), Map.entry("secrets", JOB),
            Map.entry("tolerations", JOB), Map.entry("inputs[].git", RIGHTS), Map.entry("inputs[].configMap", RIGHTS),
            Map.entry("environment[].valueFrom", RIGHTS), Map.entry("clusterRef", RESOURCE),
            Map.entry("result", RESOURCE), Map.entry("schedule", RESOURCE), Map.entry("repositories", RIGHTS),
            Map.entry("pullRequest", RIGHTS),
            Map.entry("ttlSecondsAfterFinished", RESOURCE), Map.entry("unmasked", RESOURCE),
            Map.entry("subtasks[].strategy", RESOURCE),
            Map.entry("cancel", "is a request of its own: POST /v1/tasks/{uid}/cancel"),
            Map.entry("rerun", "is a request of its own: POST /v1/tasks/{uid}/retry"),
            Map.entry("suspend", "is a request of its own: PATCH /v1/tasks/{uid}"));

    final Defaults defaults;
    final boolean usesKubernetes;
    final boolean trusted;

    /** Where the fields come from that a task leaves out. */
    enum Defaults {
        NONE,
        /** The strategy and the Jobs of the SwarmCluster. */
        SWARM,
        /** The priority, tools, approvals, budget, sandbox and borrowed dependencies of the task that submits it. */
        PARENT,
        /** The same, and its inputs. */
        PARENT_AND_INPUTS
    }

    private enum Limit {
        NO_KUBERNETES,
        /** A shell has its agent's token, and could leave the approvals of its task behind, or plant results for reuse. */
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
