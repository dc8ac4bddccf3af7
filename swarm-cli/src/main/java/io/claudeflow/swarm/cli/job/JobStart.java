package io.claudeflow.swarm.cli.job;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.target.DataDirectory;
import io.claudeflow.swarm.jobs.run.LocalStart;
import io.claudeflow.swarm.localswarm.carry.CarryOver;
import io.claudeflow.swarm.localswarm.up.AutoStart;
import org.jspecify.annotations.Nullable;

/** Starts a local swarm for a job, and gives a new SwarmCluster the models and the memory of the SwarmCluster whose place it has taken. */
final class JobStart implements LocalStart {
    private final CommandContext context;
    private final AutoStart start;
    private @Nullable CarryOver carry;

    JobStart(CommandContext context, DataDirectory data) {
        this.context = context;
        start = new AutoStart(context, data);
    }

    @Override
    public void ensureRunning() throws InterruptedException {
        start.ensureRunning();
    }

    @Override
    public KubeObject inheritModels(KubeApi api, KubeObject cluster) throws InterruptedException {
        carry = CarryOver.into(cluster, api, context.terminal()).orElse(null);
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
