package io.claudeflow.swarm.operator.cluster.unresolved;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmMemory;
import io.claudeflow.swarm.api.v1alpha1.memory.SwarmMemoryStatus;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.claudeflow.swarm.operator.shared.reference.MemoryBinding;
import java.time.Clock;

/** Reconciles SwarmMemories that no SwarmCluster has taken, or whose SwarmCluster is gone. Runs in the cluster operator. */
public final class UnresolvedMemories extends UnresolvedReconciler<SwarmMemory, SwarmMemoryStatus> {
    public UnresolvedMemories(PrimaryResourceCache<SwarmCluster> clusters, Clock clock) {
        super(new MemoryBinding(), clusters, null, clock);
    }
}
