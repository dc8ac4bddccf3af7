package io.claudeflow.swarm.operator.cluster.resources;

import io.claudeflow.swarm.api.v1alpha1.agent.SwarmAgentSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.AutoscalingSpec;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Sends a share of each type's agents to interruptible nodes. An agent's number decides, so none moves when the size changes. With
 * fallback the nodes are only preferred, and Kubernetes' scheduler takes others when they are full or gone.
 */
final class SpotPlacement {
    private SpotPlacement() {}

    static SwarmAgentSpec of(SwarmAgentSpec agent, int number, @Nullable AutoscalingSpec autoscaling) {
        var spot = autoscaling == null || autoscaling.cost() == null ? null : autoscaling.cost().spot();
        if (spot == null || spot.share() == null || spot.nodeSelector().isEmpty()
                || among(number + 1, spot.share()) == among(number, spot.share())) {
            return agent;
        }
        var labels = new TreeMap<>(spot.nodeSelector());
        var tolerations = new ArrayList<>(agent.tolerations());
        labels.keySet()
                .forEach(key -> tolerations.add(new TolerationBuilder().withKey(key).withOperator("Exists").build()));
        var placed = agent.toBuilder().tolerations(tolerations);
        if (Boolean.FALSE.equals(spot.fallback())) {
            agent.nodeSelector().forEach(labels::putIfAbsent);
            return placed.nodeSelector(labels).build();
        }
        var nodes = labels.entrySet()
                .stream()
                .map(label -> new NodeSelectorRequirement(label.getKey(), "In", List.of(label.getValue())))
                .toList();
        return placed.affinity(new AffinityBuilder(agent.affinity()).editOrNewNodeAffinity()
                .addNewPreferredDuringSchedulingIgnoredDuringExecution()
                .withWeight(100)
                .withNewPreference()
                .withMatchExpressions(nodes)
                .endPreference()
                .endPreferredDuringSchedulingIgnoredDuringExecution()
                .endNodeAffinity()
                .build()).build();
    }

    private static int among(int agents, BigDecimal share) {
        return share.multiply(BigDecimal.valueOf(agents)).intValue();
    }
}
