package io.claudeflow.swarm.operator.cluster.resources;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.AutoscalingSpec;
import io.claudeflow.swarm.mesh.autoscaler.AutoscalerVariables;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.operator.shared.identity.PodParts;
import io.claudeflow.swarm.operator.shared.spec.ResourceRequests;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Objects;

/** Objects of a swarm's autoscaler. If the spec drops it, it is scaled to 0. */
final class AutoscalerObjects {
    private static final String PROMETHEUS_SECRET = "/etc/swarm/prometheus";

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
                .withResources(ResourceRequests.AUTOSCALER.requirements());
        var pod = PodParts.withoutApiAccess();
        var spec = cluster.getSpec().autoscaling();
        var secret = spec == null ? null : spec.secretRef();
        if (secret != null) {
            PodParts.mountOptional(secret.name(), "prometheus", PROMETHEUS_SECRET, pod, container);
            container.addToEnv(PodParts.env(AutoscalerVariables.PROMETHEUS_SECRET, PROMETHEUS_SECRET),
                    PodParts.env(AutoscalerVariables.PROMETHEUS_TOKEN_KEY,
                            Objects.requireNonNullElse(secret.key(), "token")));
        }
        return List.of(
                ClusterObjects.service(cluster, names.autoscaler(), Labels.AUTOSCALER, "http", MeshPorts.AUTOSCALER,
                        false),
                ClusterObjects.deployment(cluster, names.autoscaler(), Labels.AUTOSCALER, wanted ? 1 : 0,
                        pod.withContainers(container.build()).build()));
    }
}
