package io.claudeflow.swarm.operator.cluster.resources;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.agent.SwarmAgentSpec;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.mesh.hivemind.WarmLabels;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import io.claudeflow.swarm.operator.shared.spec.AgentPlan;
import io.claudeflow.swarm.operator.shared.spec.AgentSpecs;
import io.claudeflow.swarm.spec.LanguageModels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.List;
import java.util.Map;

/** Desired SwarmAgents of a SwarmCluster, with their labels, owner and placement. */
final class AgentObjects {
    private AgentObjects() {}

    static HasMetadata desired(SwarmCluster cluster, AgentPlan.Agent agent) {
        return object(cluster, agent, Map.of(Labels.COUNTED, "true"), AgentSpecs.of(cluster, agent.type()));
    }

    /** With the lowest priority, so that it is the last to become queen. */
    static HasMetadata warm(SwarmCluster cluster, AgentPlan.Agent agent, List<String> types) {
        return object(cluster, agent, WarmLabels.of(types), AgentSpecs.warm(cluster).toBuilder().priority(0).build());
    }

    private static HasMetadata object(SwarmCluster cluster, AgentPlan.Agent agent, Map<String, String> role,
            SwarmAgentSpec spec) {
        var labels = Labels.of(cluster.getMetadata().getName(), Labels.AGENT, Labels.CLUSTER_OPERATOR);
        labels.put(Labels.TYPE, agent.type());
        labels.putAll(role);
        int conversations = new LanguageModels(cluster.getSpec()).conversations(spec);
        if (conversations > 0) {
            labels.put(AgentDeclaration.CONVERSATIONS, String.valueOf(conversations));
        }
        var object = new SwarmAgent();
        object.setMetadata(new ObjectMetaBuilder().withName(agent.name())
                .withNamespace(cluster.getMetadata().getNamespace())
                .withLabels(labels)
                .withOwnerReferences(Owner.controlledBy(cluster))
                .build());
        object.setSpec(SpotPlacement.of(spec, AgentPlan.number(agent.name()), cluster.getSpec().autoscaling()));
        return object;
    }
}
