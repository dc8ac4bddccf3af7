package io.claudeflow.swarm.operator.shared.identity;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.mesh.hivemind.WarmLabels;
import java.util.List;

/** Why a SwarmAgent exists. */
public enum AgentKind {
    /** One of a SwarmCluster's {@code spec.replicas}. */
    COUNTED,
    /** One of a SwarmCluster's {@code spec.autoscaling.warm}. */
    WARM,
    /** Somebody else has created it. */
    JOINED;

    public static AgentKind of(SwarmAgent agent) {
        var meta = agent.getMetadata();
        if (meta.getOwnerReferences()
                .stream()
                .noneMatch(owner -> owner.getKind().equals("SwarmCluster")
                        && Boolean.TRUE.equals(owner.getController()))) {
            return JOINED;
        }
        return meta.getLabels() != null && WarmLabels.warm(meta.getLabels()) ? WARM : COUNTED;
    }

    /** The agents of this kind that the cluster controls, and that are not being deleted. */
    public List<SwarmAgent> among(List<SwarmAgent> agents, SwarmCluster cluster) {
        return agents.stream()
                .filter(agent -> Owner.controls(cluster, agent) && !agent.isMarkedForDeletion() && of(agent) == this)
                .toList();
    }
}
