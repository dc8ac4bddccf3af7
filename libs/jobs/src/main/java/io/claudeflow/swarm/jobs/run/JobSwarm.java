package io.claudeflow.swarm.jobs.run;

import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.selection.KubeTarget;
import io.claudeflow.swarm.client.task.FollowedJobs;
import io.claudeflow.swarm.client.task.Tasks;

/**
 * An open connection to the swarm of a job. The caller closes the client.
 *
 * @param cluster the swarm's SwarmCluster
 */
public record JobSwarm(KubeTarget target, KubeApi api, KubeObject cluster, FollowedJobs jobs) {
    public String namespace() {
        return cluster.namespace();
    }

    public Tasks tasks() {
        return new Tasks(api, namespace());
    }

    /** The name of a task with the options that select this swarm, so that a hint can be copied. */
    public String selected(String task) {
        return task + api.selection(namespace());
    }
}
