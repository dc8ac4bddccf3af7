package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.jobs.run.LocalStart;
import io.claudeflow.swarm.localswarm.carry.CarryOver;
import org.jspecify.annotations.Nullable;

/** Starts a local swarm for a job, and gives a new SwarmCluster the models and the memory of the SwarmCluster whose place it has taken. */
public final class JobStart implements LocalStart {
    private final Caller caller;
    private final AutoStart start;
    private @Nullable CarryOver carry;

    public JobStart(Caller caller, DataDirectory data) {
        this.caller = caller;
        start = new AutoStart(caller, data);
    }

    @Override
    public void ensureRunning() throws InterruptedException {
        start.ensureRunning();
    }

    @Override
    public KubeObject inheritModels(KubeApi api, KubeObject cluster) throws InterruptedException {
        carry = CarryOver.into(cluster, api, caller.listener()).orElse(null);
        return carry == null ? cluster : carry.withModel();
    }

    @Override
    public void awaitReady(KubeApi api, KubeObject cluster) throws InterruptedException {
        start.awaitReady(api, cluster);
        if (carry != null) {
            carry.memory();
        }
    }
}
