package io.claudeflow.swarm.operator.mesh.autoscaling;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.AutoscalingStatus;
import io.claudeflow.swarm.mesh.autoscaler.ScalingDecision;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingRulesBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBuilder;
import java.util.stream.Collectors;

/**
 * The HorizontalPodAutoscaler for {@code kubectl describe hpa}. Kubernetes' controller may scale it in neither direction, and would
 * overwrite its status, so our values are annotations.
 */
public final class HpaView {
    private static final String PREFIX = "swarm.claudeflow.io/";

    private HpaView() {}

    /** The controller enforces the bounds even so; they include {@code status.scale}, which may be draining towards maxAgents. */
    public static HorizontalPodAutoscaler of(SwarmCluster cluster, String name, ScalingPolicy policy,
            ScalingDecision decision, AutoscalingStatus status) {
        var disabled = new HPAScalingRulesBuilder().withSelectPolicy("Disabled").build();
        var metrics = decision.proposals()
                .stream()
                .map(one -> one.metric() + ": " + one.detail())
                .collect(Collectors.joining("\n"));
        return new HorizontalPodAutoscalerBuilder().withNewMetadata()
                .withName(name)
                .withNamespace(cluster.getMetadata().getNamespace())
                .withLabels(Labels.of(cluster.getMetadata().getName(), Labels.AUTOSCALER, Labels.MESH_OPERATOR))
                .withOwnerReferences(Owner.goesWith(cluster))
                .addToAnnotations(PREFIX + "about",
                        "The swarm's autoscaler decides by these annotations, not by the Metrics below.")
                .addToAnnotations(PREFIX + "decision",
                        status.desired() + " agents: " + status.message().replace("), ", "),\n"))
                .addToAnnotations(PREFIX + "metrics", metrics)
                .endMetadata()
                .withNewSpec()
                .withNewScaleTargetRef(cluster.getApiVersion(), cluster.getKind(), cluster.getMetadata().getName())
                .withMinReplicas(Math.max(1, policy.min()))
                .withMaxReplicas(Math.max(policy.max(), Math.max(decision.size(), status.scale().replicas())))
                .withNewBehavior()
                .withScaleUp(disabled)
                .withScaleDown(disabled)
                .endBehavior()
                .endSpec()
                .withNewStatus()
                .withCurrentReplicas(status.scale().replicas())
                .withDesiredReplicas(status.desired())
                .endStatus()
                .build();
    }
}
