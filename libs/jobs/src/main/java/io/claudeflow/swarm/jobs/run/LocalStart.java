package io.claudeflow.swarm.jobs.run;

import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;

/** Brings up one local swarm for one job. {@link ModelSwarm} calls each method once, in this order. The methods block. */
public interface LocalStart {
    /** Starts the swarm's API server, unless it runs. */
    void ensureRunning() throws InterruptedException;

    /** Returns the SwarmCluster, with the models of an earlier SwarmCluster if it has taken the place of one. */
    KubeObject inheritModels(KubeApi api, KubeObject cluster) throws InterruptedException;

    /** Waits until the SwarmCluster can run the job. */
    void awaitReady(KubeApi api, KubeObject cluster) throws InterruptedException;
}
