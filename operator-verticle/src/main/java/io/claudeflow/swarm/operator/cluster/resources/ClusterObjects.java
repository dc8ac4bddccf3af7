package io.claudeflow.swarm.operator.cluster.resources;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.AutoscalingSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.AutoscalingStatus;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.hivemind.WarmLabels;
import io.claudeflow.swarm.operator.cluster.rollout.OutdatedPods;
import io.claudeflow.swarm.operator.shared.identity.AgentKind;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.operator.shared.identity.MetricsPort;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import io.claudeflow.swarm.operator.shared.spec.AgentPlan;
import io.claudeflow.swarm.operator.shared.spec.AgentTypeAllocation;
import io.claudeflow.swarm.operator.shared.spec.MeshProxy;
import io.claudeflow.swarm.operator.shared.spec.PodSettings;
import io.claudeflow.swarm.operator.shared.spec.WarmAgents;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategyBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The desired objects of a SwarmCluster, as a pure function of its spec and of what exists.
 *
 * @param mesh objects of the swarm's own services, in the order in which they are created
 * @param agents the desired SwarmAgents
 * @param agentsToGo names of SwarmAgents to delete
 * @param agentsWanted {@code spec.replicas}, or its default while it is unset
 */
public record ClusterObjects(List<HasMetadata> mesh, List<HasMetadata> agents, List<String> agentsToGo,
        int agentsWanted) {
    public ClusterObjects {
        mesh = List.copyOf(mesh);
        agents = List.copyOf(agents);
        agentsToGo = List.copyOf(agentsToGo);
    }

    /**
     * Computes the desired objects, except Secrets, whose content is random.
     *
     * @param meshOperators settings for the mesh operators of all swarms
     */
    public static ClusterObjects desired(SwarmCluster cluster, ObservedResources observed, Images images,
            MeshOperators meshOperators) {
        var names = new ClusterNames(cluster.getMetadata().getNamespace(), cluster.getMetadata().getName());
        var group = RaftBootstrap.desired(cluster, observed);
        var mesh = new ArrayList<HasMetadata>(new AccessObjects(cluster, names, meshOperators.leaseRole()).desired());
        mesh.addAll(new MeshOperatorObjects(cluster, names, images, meshOperators.replicas(), group.fromBackup())
                .desired());
        mesh.addAll(new HivemindObjects(cluster, names, images, group).desired(observed));
        mesh.addAll(new MemoryObjects(cluster, names, images).desired(observed));
        mesh.addAll(ModelGatewayObjects.desired(cluster, names, images, observed));
        mesh.addAll(new NeuralObjects(cluster, names, images).desired(observed));
        mesh.addAll(LocalModelObjects.desired(cluster, names, images, observed));
        mesh.addAll(AutoscalerObjects.desired(cluster, names, images, observed));
        mesh.addAll(BackupObjects.desired(cluster, names, images, observed));
        mesh.addAll(new NetworkObjects(cluster, names).desired(observed));
        var metrics = MetricsPort.of(cluster.getSpec());
        mesh.stream()
                .flatMap(ClusterObjects::template)
                .filter(pod -> !Labels.OPERATOR.equals(pod.getMetadata().getLabels().get(Labels.COMPONENT)))
                .forEach(pod -> pod.setSpec(metrics.on(pod.getSpec())));
        var certificate = observed.certificate();
        int wanted = wanted(cluster);
        var taken = observed.agents()
                .stream()
                .filter(agent -> !former(cluster, agent))
                .map(agent -> agent.getMetadata().getName())
                .collect(Collectors.toCollection(HashSet::new));
        var made = made(AgentKind.COUNTED, cluster, observed);
        var counted = AgentPlan.of(names, AgentTypeAllocation.of(cluster.getSpec(), wanted),
                made, taken);
        if (scale(cluster).isPresent() && made.size() > wanted) {
            counted = counted.keepingUndrained(made);
        }
        counted.keep().forEach(agent -> taken.add(agent.name()));
        var pool = WarmAgents.of(cluster);
        var warm = AgentPlan.of(names, Map.of(WarmLabels.TYPE, pool.count()), made(AgentKind.WARM, cluster, observed),
                taken);
        var secured = certificate == null ? mesh : certificate.givenTo(mesh, cluster, names);
        secured.forEach(object -> customize(object, cluster, observed));
        return new ClusterObjects(secured,
                Stream.concat(counted.keep().stream().map(agent -> AgentObjects.desired(cluster, agent)),
                        warm.keep().stream().map(agent -> AgentObjects.warm(cluster, agent, pool.types()))).toList(),
                Stream.concat(counted.remove().stream(), warm.remove().stream()).toList(), wanted);
    }

    /** Applies the user's settings for pods and for a service mesh. The claim template of a StatefulSet cannot change, so it keeps its storage class. */
    private static void customize(HasMetadata object, SwarmCluster cluster, ObservedResources observed) {
        if (object instanceof Service service && MeshProxy.of(cluster.getSpec()).isPresent()) {
            // Istio routes HTTP by its host name, and so does not recognise a request to the address of one pod.
            service.getSpec()
                    .getPorts()
                    .forEach(port -> port.setAppProtocol(Objects.requireNonNullElse(port.getAppProtocol(), "tcp")));
        }
        template(object).forEach(template -> {
            var settings = PodSettings.of(cluster,
                    Objects.requireNonNull(template.getMetadata().getLabels().get(Labels.COMPONENT)));
            settings.applyTo(template.getMetadata(), template.getSpec(), null);
            if (object instanceof StatefulSet set) {
                var existing = observed.statefulSets()
                        .filter(made -> made.getSpec() != null
                                && made.getMetadata().getName().equals(set.getMetadata().getName()))
                        .flatMap(made -> made.getSpec().getVolumeClaimTemplates().stream())
                        .findFirst();
                var storageClass = existing.isPresent()
                        ? existing.get().getSpec().getStorageClassName()
                        : settings.storageClass();
                set.getSpec()
                        .getVolumeClaimTemplates()
                        .forEach(claim -> claim.getSpec().setStorageClassName(storageClass));
            }
        });
    }

    /** The pod template of a workload; empty for any other object. */
    public static Stream<PodTemplateSpec> template(HasMetadata object) {
        return switch (object) {
            case StatefulSet set -> Stream.of(set.getSpec().getTemplate());
            case Deployment deployment -> Stream.of(deployment.getSpec().getTemplate());
            default -> Stream.empty();
        };
    }

    /** Whether an agent belongs to an earlier cluster of the same name: its name is free once it is deleted. */
    private static boolean former(SwarmCluster cluster, SwarmAgent agent) {
        return agent.getMetadata()
                .getOwnerReferences()
                .stream()
                .anyMatch(owner -> owner.getKind().equals(cluster.getKind())
                        && owner.getName().equals(cluster.getMetadata().getName())
                        && !owner.getUid().equals(cluster.getMetadata().getUid()));
    }

    /** Number of agents wanted. A manifest without {@code replicas} that replaces the object does not undo the autoscaler's size. */
    static int wanted(SwarmCluster cluster) {
        return Optional.ofNullable(cluster.getSpec().replicas())
                .or(() -> scale(cluster).map(AutoscalingStatus.ScaleStatus::replicas))
                .orElseGet(() -> AgentTypeAllocation.defaultSize(cluster.getSpec()));
    }

    /** The last change of the size that the autoscaler knows of; empty if it does not scale this swarm. */
    private static Optional<AutoscalingStatus.ScaleStatus> scale(SwarmCluster cluster) {
        return cluster.autoscaling()
                .filter(_ -> AutoscalingSpec.served(cluster.getSpec().autoscaling()))
                .map(AutoscalingStatus::scale);
    }

    private static List<AgentPlan.Agent> made(AgentKind kind, SwarmCluster cluster, ObservedResources observed) {
        var retiring = scale(cluster).filter(scale -> scale.replicas() == wanted(cluster))
                .map(scale -> Set.copyOf(scale.retiring()))
                .orElse(Set.of());
        return kind.among(observed.agents(), cluster)
                .stream()
                .map(agent -> new AgentPlan.Agent(agent.getMetadata().getName(), agent.getSpec().type(),
                        running(agent), retiring.contains(agent.getMetadata().getName())))
                .toList();
    }

    private static int running(SwarmAgent agent) {
        var running = agent.getStatus() == null ? null : agent.getStatus().running();
        return running == null ? 0 : running;
    }

    public static ObjectMeta meta(SwarmCluster cluster, String name, String component) {
        return new ObjectMetaBuilder().withName(name)
                .withNamespace(cluster.getMetadata().getNamespace())
                .withLabels(Labels.of(cluster.getMetadata().getName(), component, Labels.CLUSTER_OPERATOR))
                .withOwnerReferences(Owner.controlledBy(cluster))
                .build();
    }

    /** A Deployment of members of the bus. */
    static HasMetadata deployment(SwarmCluster cluster, String name, String component, int replicas, PodSpec pod) {
        var swarm = cluster.getMetadata().getName();
        return new DeploymentBuilder().withMetadata(meta(cluster, name, component))
                .withNewSpec()
                .withReplicas(replicas)
                .withNewSelector()
                .withMatchLabels(Labels.selector(swarm, component))
                .endSelector()
                .withTemplate(podTemplate(Labels.member(swarm, component), pod))
                .endSpec()
                .build();
    }

    /**
     * A StatefulSet whose pods start in parallel. Otherwise a pod that never gets ready, for example because the path of its model is
     * wrong, would not be replaced.
     *
     * @param service the headless Service that gives the pods their host names
     */
    static StatefulSet statefulSet(SwarmCluster cluster, String name, String component, String service, int replicas,
            PodTemplateSpec pods, List<PersistentVolumeClaim> claims) {
        return new StatefulSetBuilder().withMetadata(meta(cluster, name, component))
                .withNewSpec()
                .withServiceName(service)
                .withReplicas(replicas)
                .withPodManagementPolicy("Parallel")
                .withNewSelector()
                .withMatchLabels(Labels.selector(cluster.getMetadata().getName(), component))
                .endSelector()
                .withTemplate(pods)
                .withVolumeClaimTemplates(claims)
                .endSpec()
                .build();
    }

    static PodTemplateSpec podTemplate(Map<String, String> labels, PodSpec pod) {
        return new PodTemplateSpec(new ObjectMetaBuilder().withLabels(labels).build(), pod);
    }

    /**
     * The update strategy of a StatefulSet. The operator replaces the pods of a group itself, because Kubernetes would replace one while
     * another one with a lower ordinal is not ready. Null for a single pod: Kubernetes' default.
     */
    static @Nullable StatefulSetUpdateStrategy updates(int pods) {
        return pods > 1 ? onDelete() : null;
    }

    /** The update strategy with which Kubernetes leaves the pods to {@link OutdatedPods}. */
    static StatefulSetUpdateStrategy onDelete() {
        return new StatefulSetUpdateStrategyBuilder().withType(OutdatedPods.ON_DELETE).build();
    }

    /** PodDisruptionBudget that lets at most one pod of a component be evicted at a time. */
    static HasMetadata disruption(SwarmCluster cluster, String name, String component) {
        return new PodDisruptionBudgetBuilder().withMetadata(meta(cluster, name, component))
                .withNewSpec()
                .withMaxUnavailable(new IntOrString(1))
                .withNewSelector()
                .withMatchLabels(Labels.selector(cluster.getMetadata().getName(), component))
                .endSelector()
                .endSpec()
                .build();
    }

    /**
     * A headless Service with one port.
     *
     * @param peers whether pods find each other through the Service, even before they are ready
     */
    static HasMetadata service(SwarmCluster cluster, String name, String component, String port, int number,
            boolean peers) {
        return new ServiceBuilder().withMetadata(meta(cluster, name, component))
                .withNewSpec()
                .withClusterIP("None")
                .withPublishNotReadyAddresses(peers ? true : null)
                .withSelector(Labels.selector(cluster.getMetadata().getName(), component))
                .withPorts(servicePort(port, number))
                .endSpec()
                .build();
    }

    static ServicePort servicePort(String name, int number) {
        return new ServicePortBuilder().withName(name)
                .withPort(number)
                .withProtocol("TCP")
                .withTargetPort(new IntOrString(number))
                .build();
    }

    /** The size in the claim template of a StatefulSet, which cannot change; {@code asked} if there is none. */
    public static Quantity claimed(@Nullable StatefulSet set, Quantity asked) {
        return set == null || set.getSpec() == null || set.getSpec().getVolumeClaimTemplates().isEmpty()
                ? asked
                : set.getSpec()
                        .getVolumeClaimTemplates()
                        .getFirst()
                        .getSpec()
                        .getResources()
                        .getRequests()
                        .getOrDefault("storage", asked);
    }

    /** The claim template of a volume {@code data} that is deleted with the SwarmCluster. */
    public static PersistentVolumeClaim claim(SwarmCluster cluster, String component, Quantity volume) {
        return new PersistentVolumeClaimBuilder().withNewMetadata()
                .withName("data")
                .withLabels(Labels.selector(cluster.getMetadata().getName(), component))
                .withOwnerReferences(Owner.goesWith(cluster))
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withNewResources()
                .addToRequests("storage", volume)
                .endResources()
                .endSpec()
                .build();
    }
}
