package io.claudeflow.swarm.operator.cluster.unresolved;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.claudeflow.swarm.operator.shared.reference.TaskBinding;
import java.time.Clock;

/** Reconciles SwarmTasks that no SwarmCluster has taken, or whose SwarmCluster is gone. Runs in the cluster operator. */
public final class UnresolvedTasks extends UnresolvedReconciler<SwarmTask, SwarmTaskStatus> {
    public UnresolvedTasks(PrimaryResourceCache<SwarmCluster> clusters, Clock clock) {
        super(new TaskBinding(), clusters, null, clock);
    }
}
