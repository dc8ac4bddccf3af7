package io.claudeflow.swarm.operator.shared.reference;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.agent.SwarmAgentStatus;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Binding of SwarmAgents to a SwarmCluster. */
public final class AgentBinding implements ClusterBinding<SwarmAgent, SwarmAgentStatus> {
    @Override
    public SwarmAgent empty() {
        return new SwarmAgent();
    }

    @Override
    public @Nullable String clusterRef(SwarmAgent agent) {
        return agent.getSpec().clusterRef();
    }

    @Override
    public @Nullable String boundUid(SwarmAgent agent) {
        return agent.getStatus() == null ? null : agent.getStatus().clusterUid();
    }

    @Override
    public List<Condition> conditions(SwarmAgent agent) {
        return agent.getStatus() == null ? List.of() : agent.getStatus().conditions();
    }

    @Override
    public SwarmAgentStatus waiting(SwarmAgent agent, List<Condition> conditions) {
        return SwarmAgentStatus.pending(conditions);
    }
}
