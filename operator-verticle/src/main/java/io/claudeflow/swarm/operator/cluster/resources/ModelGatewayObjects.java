package io.claudeflow.swarm.operator.cluster.resources;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.ModelGatewaySpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.NeuralSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.kit.app.ServiceRunner;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.gateway.GatewayConfig;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.gateway.LlmVariables;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.operator.shared.identity.PodParts;
import io.claudeflow.swarm.operator.shared.spec.ResourceRequests;
import io.claudeflow.swarm.spec.ClusterNames;
import io.claudeflow.swarm.spec.LanguageModels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Objects of a swarm's model gateway. If the spec drops its language models, the gateway is scaled to 0. */
final class ModelGatewayObjects {
    /**
     * How long a stopping pod waits for its calls in flight. The providers' SDKs wait as long for an answer. {@code DrainingPodReconciler} keeps
     * this from delaying the deletion of a namespace.
     */
    private static final Duration DRAIN_TIMEOUT = Duration.ofMinutes(10);

    private ModelGatewayObjects() {}

    static List<HasMetadata> desired(SwarmCluster cluster, ClusterNames names, Images images,
            ObservedResources observed) {
        boolean wanted = cluster.getSpec().usesLlm();
        if (!wanted && observed.modelGateway() == null) {
            return List.of();
        }
        var name = names.modelGateway();
        return List.of(
                ClusterObjects.service(cluster, name, Labels.MODEL_GATEWAY, "http", MeshPorts.MODEL_GATEWAY, false),
                ClusterObjects.deployment(cluster, name, Labels.MODEL_GATEWAY,
                        wanted ? replicas(cluster.getSpec()).orElse(1) : 0,
                        pod(cluster, names, images)),
                ClusterObjects.disruption(cluster, name, Labels.MODEL_GATEWAY));
    }

    /** Manifests for release 0.1.0 scale the gateway by the neural service's replicas. */
    static Optional<Integer> replicas(SwarmClusterSpec spec) {
        return Optional.ofNullable(spec.modelGateway())
                .map(ModelGatewaySpec::replicas)
                .or(() -> Optional.ofNullable(spec.neural()).map(NeuralSpec::replicas));
    }

    private static PodSpec pod(SwarmCluster cluster, ClusterNames names, Images images) {
        var config = new LanguageModels(cluster.getSpec()).gateway(names);
        var container = PodParts.httpService(Labels.MODEL_GATEWAY, MeshPorts.MODEL_GATEWAY)
                .withImage(images.neural())
                .withArgs(GatewayProtocol.MAIN_CLASS)
                .withImagePullPolicy(images.pullPolicy())
                .withEnv(PodParts.member(names, cluster.getMetadata().getUid()))
                .addAllToEnv(PodParts.tracing(cluster.getSpec()))
                .addToEnv(LanguageModels.variable(LlmVariables.GATEWAY, config),
                        PodParts.env(ServiceRunner.STOP_DEADLINE, Durations.format(DRAIN_TIMEOUT)))
                .withResources(ResourceRequests.MODEL_GATEWAY.requirements());
        var pod = PodParts.withoutApiAccess()
                .withTerminationGracePeriodSeconds(DRAIN_TIMEOUT.plus(ServiceRunner.MAX_SHUTDOWN_TIME).toSeconds())
                .withAffinity(PodParts.apart(Labels.selector(names.cluster(), Labels.MODEL_GATEWAY)));
        var secrets = config.keys().stream().map(GatewayConfig.Key::secret).distinct().toList();
        for (int at = 0; at < secrets.size(); at++) {
            PodParts.mountOptional(secrets.get(at), "key-" + at, LanguageModels.SECRETS + secrets.get(at), pod,
                    container);
        }
        return pod.withContainers(container.build()).build();
    }
}
