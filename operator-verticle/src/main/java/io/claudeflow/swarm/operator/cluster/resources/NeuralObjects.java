package io.claudeflow.swarm.operator.cluster.resources;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.NeuralSpec;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.neural.NeuralVariables;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.operator.shared.identity.PodParts;
import io.claudeflow.swarm.operator.shared.spec.ResourceRequests;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Objects;

/** Objects of a swarm's neural service. If the spec drops it, it is scaled to 0, and its volume stays as long as the SwarmCluster. */
final class NeuralObjects {
    private static final String DATA = "/data";

    private static final Quantity VOLUME = new Quantity("5Gi");
    private static final NeuralSpec DEFAULTS = new NeuralSpec(null, null, null, null, null, List.of(), null);

    private final SwarmCluster cluster;
    private final NeuralSpec spec;
    private final ClusterNames names;
    private final Images images;

    NeuralObjects(SwarmCluster cluster, ClusterNames names, Images images) {
        this.cluster = cluster;
        this.spec = Objects.requireNonNullElse(cluster.getSpec().neural(), DEFAULTS);
        this.names = names;
        this.images = images;
    }

    List<HasMetadata> desired(ObservedResources observed) {
        boolean wanted = cluster.getSpec().runsNeural();
        return !wanted && observed.neural() == null
                ? List.of()
                : List.of(
                        ClusterObjects.service(cluster, names.neural(), Labels.NEURAL, "http", MeshPorts.NEURAL, false),
                        statefulSet(wanted ? Objects.requireNonNullElse(spec.replicas(), 1) : 0));
    }

    private HasMetadata statefulSet(int replicas) {
        var pods = ClusterObjects.podTemplate(Labels.member(names.cluster(), Labels.NEURAL), pod());
        return ClusterObjects.statefulSet(cluster, names.neural(), Labels.NEURAL, names.neural(), replicas, pods,
                List.of(ClusterObjects.claim(cluster, Labels.NEURAL, VOLUME)));
    }

    private PodSpec pod() {
        var container = PodParts.httpService(Labels.NEURAL, MeshPorts.NEURAL)
                .withImage(images.neural())
                .withImagePullPolicy(images.pullPolicy())
                .withEnv(environment())
                .addToVolumeMounts(PodParts.mount("data", DATA))
                .withResources(ResourceRequests.NEURAL.requirements());
        var pod = PodParts.withoutApiAccess()
                .withAffinity(PodParts.apart(Labels.selector(names.cluster(), Labels.NEURAL)));
        if (spec.acceleration() == NeuralSpec.Acceleration.GPU) {
            container.withImage(images.neuralGpu())
                    .editResources()
                    .addToLimits(PodParts.GPU, new Quantity("1"))
                    .endResources();
            pod.addNewToleration()
                    .withKey(PodParts.GPU)
                    .withOperator("Exists")
                    .withEffect("NoSchedule")
                    .endToleration();
        }
        if (spec.storage() != null) {
            S3Access.add(spec.storage(), NeuralVariables.PREFIX, pod, container);
        }
        return pod.withContainers(container.build()).build();
    }

    /** The models are not in it: the mesh operator sends them, so that a change needs no restart. */
    private List<EnvVar> environment() {
        var env = PodParts.member(names, cluster.getMetadata().getUid());
        env.addAll(PodParts.tracing(cluster.getSpec()));
        env.add(PodParts.env(NeuralVariables.DATA, DATA));
        env.add(PodParts.env(NeuralVariables.ACCELERATION,
                Objects.requireNonNullElse(spec.acceleration(), NeuralSpec.Acceleration.CPU).word()));
        if (!cluster.getSpec().servesNeural() && cluster.getSpec().runsNeural()) {
            env.add(PodParts.env(NeuralVariables.ONLY_RECOGNITION, "true"));
            return env;
        }
        env.add(PodParts.env(NeuralVariables.TRAINING, String.valueOf(Boolean.TRUE.equals(spec.trainingEnabled()))));
        var hiveMind = cluster.getSpec().hiveMind();
        if (Boolean.TRUE.equals(spec.trainingEnabled()) && (hiveMind == null || hiveMind.on())) {
            env.add(PodParts.env(NeuralVariables.SYNC_INTERVAL,
                    hiveMind == null || hiveMind.syncInterval() == null ? "30s" : hiveMind.syncInterval()));
        }
        return env;
    }
}
