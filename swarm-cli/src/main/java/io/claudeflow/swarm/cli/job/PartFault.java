package io.claudeflow.swarm.cli.job;

import io.claudeflow.swarm.cli.adapter.kube.KubeObject;
import io.claudeflow.swarm.cli.task.client.TaskStatus;
import io.claudeflow.swarm.mesh.codes.TaskCodes;
import java.util.Optional;

/** Recognizes a failure of one part that all later parts would have too. Blocks. */
final class PartFault {
    private PartFault() {}

    /** @param task has failed */
    static Optional<PartSummary.Stop> of(JobSwarm swarm, KubeObject task) throws InterruptedException {
        var status = TaskStatus.ofResource(task);
        if (status.codes().contains(TaskCodes.KEY_REFUSED)) {
            return Optional.of(new PartSummary.Stop(TaskCodes.KEY_REFUSED, "the provider has refused the key"));
        }
        return Optional.empty();
    }
}
