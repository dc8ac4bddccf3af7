package io.claudeflow.swarm.operator.cluster.unresolved;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.agent.SwarmAgentStatus;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.claudeflow.swarm.operator.shared.reference.AgentBinding;
import java.time.Clock;

/** Reconciles SwarmAgents that no SwarmCluster has taken, or whose SwarmCluster is gone. Runs in the cluster operator. */
public final class UnresolvedAgents extends UnresolvedReconciler<SwarmAgent, SwarmAgentStatus> {
    /** Creates the reconciler, which also fills {@code view} for the controller of SwarmClusters. */
    public UnresolvedAgents(PrimaryResourceCache<SwarmCluster> clusters, PrimaryResourceCache<SwarmAgent> view,
            Clock clock) {
        super(new AgentBinding(), clusters, view, clock);
    }
}
