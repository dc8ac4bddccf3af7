package io.claudeflow.swarm.operator.cluster.upgrade;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.kit.app.ServiceVerticle;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.operator.cluster.resources.ClusterObjects;
import io.claudeflow.swarm.operator.cluster.resources.ObservedResources;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.operator.shared.identity.PodParts;
import io.claudeflow.swarm.operator.shared.spec.PodSettings;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The pods that show that the new images can be pulled and started, before an upgrade stops anything. A trial pod has the account, the pull
 * secrets and the nodes of the component that uses its image. Its program ends at once, and gets no volume and no address of the swarm.
 */
public final class TrialPods {
    /** The trial pods have to fit beside the running swarm. */
    private static final Map<String, Quantity> REQUESTS = Map.of("cpu", new Quantity("10m"), "memory",
            new Quantity("64Mi"));

    private final SwarmCluster cluster;
    private final Images images;

    private TrialPods(SwarmCluster cluster, Images images) {
        this.cluster = cluster;
        this.images = images;
    }

    /** Returns one pod for the agents' image, and one for each image of a desired workload that no existing workload has. */
    static List<Pod> desired(SwarmCluster cluster, List<HasMetadata> desired, ObservedResources observed,
            Images images) {
        var trials = new TrialPods(cluster, images);
        var names = new ClusterNames(cluster.getMetadata().getNamespace(), cluster.getMetadata().getName());
        var byImage = new LinkedHashMap<String, Pod>();
        byImage.put(images.agent(), trials.pod(Labels.AGENT, names.agentAccount(), images.agent(), List.of()));
        var present = presentImages(observed);
        desired.stream()
                .filter(TrialPods::hasPods)
                .flatMap(ClusterObjects::template)
                .forEach(template -> containers(template.getSpec())
                        .filter(container -> !present.contains(container.getImage()))
                        .forEach(container -> byImage.computeIfAbsent(container.getImage(),
                                image -> trials.pod(UpgradePlan.component(template.getMetadata()),
                                        template.getSpec().getServiceAccountName(), image, container.getCommand()))));
        return List.copyOf(byImage.values());
    }

    private static Set<String> presentImages(ObservedResources observed) {
        var deployments = Stream
                .of(observed.operator(), observed.memoryGateway(), observed.modelGateway(), observed.autoscaler())
                .filter(Objects::nonNull);
        return Stream.<HasMetadata>concat(observed.statefulSets(), deployments)
                .flatMap(ClusterObjects::template)
                .flatMap(template -> containers(template.getSpec()))
                .map(Container::getImage)
                .collect(Collectors.toSet());
    }

    private static boolean hasPods(HasMetadata object) {
        return object instanceof StatefulSet set && set.getSpec().getReplicas() > 0
                || object instanceof Deployment deployment && deployment.getSpec().getReplicas() > 0;
    }

    private static Stream<Container> containers(PodSpec pod) {
        return Stream.concat(pod.getContainers().stream(), pod.getInitContainers().stream());
    }

    private Pod pod(String component, @Nullable String account, String image, List<String> command) {
        var container = new ContainerBuilder().withName(Labels.TRIAL)
                .withImage(image)
                .withImagePullPolicy(images.pullPolicy())
                .withCommand(command)
                .withArgs(isThirdParty(image) ? List.of("--version") : List.of())
                .withEnv(PodParts.env(ServiceVerticle.TRIAL, "true"))
                .withVolumeMounts(PodParts.scratchMount())
                .withResources(new ResourceRequirements())
                .withSecurityContext(PodParts.containerSecurity())
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .build();
        var pod = new PodBuilder().withMetadata(ClusterObjects.meta(cluster, "", Labels.TRIAL))
                .withSpec(PodParts.withoutApiAccess()
                        .withServiceAccountName(account)
                        .withRestartPolicy("OnFailure")
                        .withContainers(container)
                        .build())
                .build();
        var spec = pod.getSpec();
        PodSettings.of(cluster, component).applyTo(pod.getMetadata(), spec, null);
        // The rules that keep the component's pods apart, and its share of GPUs, could leave no node for one more pod.
        spec.setTopologySpreadConstraints(List.of());
        if (spec.getAffinity() != null) {
            spec.setAffinity(new AffinityBuilder().withNodeAffinity(spec.getAffinity().getNodeAffinity()).build());
        }
        var resources = spec.getContainers().getFirst().getResources();
        resources.setRequests(REQUESTS);
        resources.getLimits().keySet().retainAll(REQUESTS.keySet());
        // The spec of a pod cannot change, so a corrected setting leads to a pod with another name.
        pod.getMetadata()
                .setName(cluster.getMetadata().getName() + "-trial-" + Sha256.hex(spec.toString()).substring(0, 8));
        return pod;
    }

    private boolean isThirdParty(String image) {
        return List.of(images.llm(), images.memoryServer(MemoryBackend.REDIS), images.memoryServer(MemoryBackend.ETCD))
                .contains(image);
    }

    /** Whether the trial's program has ended without an error. A sidecar may keep its pod running. */
    static boolean hasSucceeded(Pod trial, List<Pod> pods) {
        return pods.stream()
                .filter(pod -> pod.getMetadata().getName().equals(trial.getMetadata().getName()))
                .anyMatch(TrialPods::hasSucceeded);
    }

    private static boolean hasSucceeded(Pod pod) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> status.getContainerStatuses().stream())
                .filter(container -> container.getName().equals(Labels.TRIAL) && container.getState() != null)
                .map(container -> container.getState().getTerminated())
                .anyMatch(end -> end != null && Integer.valueOf(0).equals(end.getExitCode()));
    }

    /** Returns the existing trial pods that are not wanted any more, and those that were evicted and have to be created again. */
    public static List<Pod> obsolete(List<Pod> wanted, List<Pod> pods) {
        var names = wanted.stream().map(pod -> pod.getMetadata().getName()).toList();
        return pods.stream()
                .filter(pod -> UpgradePlan.component(pod.getMetadata()).equals(Labels.TRIAL)
                        && !pod.isMarkedForDeletion())
                .filter(pod -> !names.contains(pod.getMetadata().getName())
                        || pod.getStatus() != null && "Failed".equals(pod.getStatus().getPhase()) && !hasSucceeded(pod))
                .toList();
    }
}
