package io.claudeflow.swarm.operator.cluster.resources;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.AutoscalingSpec;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.operator.shared.identity.ClusterNames;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.operator.shared.identity.Labels;
import io.claudeflow.swarm.operator.shared.identity.PodParts;
import io.claudeflow.swarm.operator.shared.spec.ResourceRequests;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/** Objects of a swarm's autoscaler. If the spec drops it, it is scaled to 0. */
final class AutoscalerObjects {
    private AutoscalerObjects() {}

    static List<HasMetadata> desired(SwarmCluster cluster, ClusterNames names, Images images,
            ObservedResources observed) {
        boolean wanted = AutoscalingSpec.served(cluster.getSpec().autoscaling());
        if (!wanted && observed.autoscaler() == null) {
            return List.of();
        }
        var container = PodParts.httpService(Labels.AUTOSCALER, MeshPorts.AUTOSCALER)
                .withImage(images.autoscaler())
                .withImagePullPolicy(images.pullPolicy())
                .withEnv(PodParts.member(names, cluster.getMetadata().getUid()))
                .withResources(ResourceRequests.AUTOSCALER.requirements())
                .build();
        return List.of(
                ClusterObjects.service(cluster, names.autoscaler(), Labels.AUTOSCALER, "http", MeshPorts.AUTOSCALER,
                        false),
                ClusterObjects.deployment(cluster, names.autoscaler(), Labels.AUTOSCALER, wanted ? 1 : 0,
                        PodParts.withoutApiAccess().withContainers(container).build()));
    }
}
