package io.claudeflow.swarm.cli.job;

import io.claudeflow.swarm.cli.adapter.kube.KubeApi;
import io.claudeflow.swarm.cli.adapter.kube.KubeObject;
import io.claudeflow.swarm.cli.local.KubeTarget;
import io.claudeflow.swarm.cli.task.client.FollowedJobs;
import io.claudeflow.swarm.cli.task.client.Tasks;

/**
 * An open connection to the swarm of a job. The caller closes the client.
 *
 * @param cluster its SwarmCluster
 */
record JobSwarm(KubeTarget target, KubeApi api, KubeObject cluster, FollowedJobs jobs) {
    String namespace() {
        return cluster.namespace();
    }

    Tasks tasks() {
        return new Tasks(api, namespace());
    }

    /** The name of a task with the options that select this swarm, so that a hint can be copied. */
    String selected(String task) {
        return task + api.selection(namespace());
    }
}
