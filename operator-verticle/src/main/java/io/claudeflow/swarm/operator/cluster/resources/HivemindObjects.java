package io.claudeflow.swarm.operator.cluster.resources;

import static io.claudeflow.swarm.operator.cluster.resources.ClusterObjects.servicePort;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.mesh.autoscaler.TemplateCapabilities;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.hivemind.HivemindVariables;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.operator.shared.identity.MetricsPort;
import io.claudeflow.swarm.operator.shared.identity.PodParts;
import io.claudeflow.swarm.operator.shared.spec.AgentSpecs;
import io.claudeflow.swarm.operator.shared.spec.AgentTypeAllocation;
import io.claudeflow.swarm.operator.shared.spec.ResourceRequests;
import io.claudeflow.swarm.spec.ClusterNames;
import io.claudeflow.swarm.spec.LanguageModels;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Objects of a swarm's hive-mind: the Raft group's ConfigMap, the Services, the StatefulSet with a volume per replica. */
public final class HivemindObjects {
    static final String DATA = "/var/lib/hivemind";
    static final String GROUP = "/etc/hivemind/group";
    static final String PEER_SECRET = "/etc/hivemind/peer";

    private static final String VOLUME = "data";

    private final SwarmCluster cluster;
    private final ClusterNames names;
    private final Images images;
    private final RaftBootstrap group;

    public HivemindObjects(SwarmCluster cluster, ClusterNames names, Images images, RaftBootstrap group) {
        this.cluster = cluster;
        this.names = names;
        this.images = images;
        this.group = group;
    }

    public List<HasMetadata> desired(ObservedResources observed) {
        return List.of(groupConfig(), mesh(), gateway(),
                ClusterObjects.disruption(cluster, names.hivemind(), Labels.HIVEMIND),
                statefulSet(observed));
    }

    private ObjectMeta meta(String name, String component) {
        return ClusterObjects.meta(cluster, name, component);
    }

    private HasMetadata groupConfig() {
        return new ConfigMapBuilder().withMetadata(meta(names.group(), Labels.HIVEMIND))
                .withData(group.files())
                .addToData(HivemindVariables.CLAIM_BYTES,
                        size(cluster).getNumericalAmount()
                                .min(BigDecimal.valueOf(Long.MAX_VALUE))
                                .toBigInteger()
                                .toString())
                .build();
    }

    /** Publishes addresses of pods that are not ready: members become ready only together. */
    private HasMetadata mesh() {
        return new ServiceBuilder().withMetadata(meta(names.mesh(), Labels.SWARM))
                .withNewSpec()
                .withClusterIP("None")
                .withPublishNotReadyAddresses(true)
                .addToSelector(Labels.MESH, names.cluster())
                .withPorts(servicePort("bus", MeshPorts.BUS), servicePort("hazelcast", MeshPorts.HAZELCAST),
                        servicePort("peer", MeshPorts.PEER), servicePort("raft", MeshPorts.RAFT))
                .endSpec()
                .build();
    }

    /**
     * Publishes addresses of pods that are not ready: agents try each address until one answers, so they find a new replica without waiting
     * for its probe.
     */
    private HasMetadata gateway() {
        return new ServiceBuilder().withMetadata(meta(names.hivemind(), Labels.HIVEMIND))
                .withNewSpec()
                .withClusterIP("None")
                .withPublishNotReadyAddresses(true)
                .withSelector(Labels.selector(names.cluster(), Labels.HIVEMIND))
                .withPorts(servicePort("gateway", MeshPorts.GATEWAY),
                        servicePort("metrics", MetricsPort.of(cluster.getSpec()).number()))
                .addAllToPorts(
                        tcpBridge(cluster) ? List.of(servicePort("tcp-bridge", MeshPorts.TCP_BRIDGE)) : List.of())
                .endSpec()
                .build();
    }

    private HasMetadata statefulSet(ObservedResources observed) {
        int replicas = RaftVoters.pods(cluster, observed, group);
        var pods = ClusterObjects.podTemplate(Labels.member(names.cluster(), Labels.HIVEMIND), pod());
        var set = ClusterObjects.statefulSet(cluster, names.hivemind(), Labels.HIVEMIND, names.mesh(), replicas, pods,
                List.of(claim(observed)));
        set.getSpec().setUpdateStrategy(ClusterObjects.updates(replicas));
        return set;
    }

    private PodSpec pod() {
        return PodParts.withoutApiAccess()
                .withServiceAccountName(names.hivemind())
                .withAffinity(PodParts.apart(Labels.selector(names.cluster(), Labels.HIVEMIND)))
                .withContainers(container())
                .addToVolumes(PodParts.configMap("group", names.group()), PodParts.secret("peer", names.peerSecret()))
                .build();
    }

    private Container container() {
        return PodParts.service(Labels.HIVEMIND)
                .withImage(images.hivemind())
                .withImagePullPolicy(images.pullPolicy())
                .withEnv(environment())
                .withPorts(PodParts.port("gateway", MeshPorts.GATEWAY), PodParts.port("peer", MeshPorts.PEER),
                        PodParts.port("raft", MeshPorts.RAFT), PodParts.port("metrics", MeshPorts.MONITORING))
                .addToVolumeMounts(PodParts.mount(VOLUME, DATA), PodParts.readOnlyMount("group", GROUP),
                        PodParts.readOnlyMount("peer", PEER_SECRET))
                .withResources(ResourceRequests.hivemind(cluster.getSpec()).requirements())
                .build();
    }

    private List<EnvVar> environment() {
        var env = PodParts.member(names, cluster.getMetadata().getUid());
        env.add(PodParts.env(MeshVariables.MONITORING_PORT, String.valueOf(MeshPorts.MONITORING)));
        env.add(PodParts.env(HivemindVariables.DATA, DATA));
        env.add(PodParts.env(HivemindVariables.GROUP, GROUP));
        env.add(PodParts.env(HivemindVariables.PEER_SECRET, PEER_SECRET));
        env.add(PodParts.env(MeshVariables.MEMORY_HOST, names.host(names.memoryGateway())));
        env.add(PodParts.env(MeshVariables.NEURAL_HOST, names.host(names.neural())));
        if (tcpBridge(cluster)) {
            env.add(PodParts.env(HivemindVariables.TCP_BRIDGE, "true"));
        }
        env.addAll(lease());
        env.addAll(capabilities());
        env.addAll(PodParts.tracing(cluster.getSpec()));
        return env;
    }

    static boolean tcpBridge(SwarmCluster cluster) {
        var network = cluster.getSpec().network();
        return network != null && Boolean.TRUE.equals(network.tcpBridge());
    }

    /** A change restarts the replicas, so the variable is absent where it would say nothing. */
    private List<EnvVar> capabilities() {
        if (cluster.getSpec().autoscaling() == null) {
            return List.of();
        }
        var byType = AgentTypeAllocation.of(cluster.getSpec(), AgentTypeAllocation.ALL_RATIOS)
                .keySet()
                .stream()
                .collect(Collectors.toMap(type -> type, type -> AgentSpecs.of(cluster, type).capabilities()));
        return byType.values().stream().allMatch(List::isEmpty)
                ? List.of()
                : List.of(LanguageModels.variable(TemplateCapabilities.VARIABLE, new TemplateCapabilities(byType)));
    }

    private List<EnvVar> lease() {
        var hiveMind = cluster.getSpec().hiveMind();
        var lease = hiveMind == null ? null : hiveMind.agentLease();
        if (lease == null) {
            return List.of();
        }
        var env = new ArrayList<EnvVar>();
        add(env, HivemindVariables.LEASE, lease.duration());
        add(env, HivemindVariables.HEARTBEAT, lease.heartbeat());
        add(env, HivemindVariables.LEASE_GRACE, lease.grace());
        return env;
    }

    private static void add(List<EnvVar> env, String name, @Nullable String value) {
        if (value != null) {
            env.add(PodParts.env(name, value));
        }
    }

    /** Owned by the SwarmCluster, so that the volumes are deleted with it and not with the StatefulSet. */
    private PersistentVolumeClaim claim(ObservedResources observed) {
        var volume = ClusterObjects.claimed(observed.hivemind(), size(cluster));
        var claim = ClusterObjects.claim(cluster, Labels.HIVEMIND, volume);
        if (retainedAsWritten(observed, retained(cluster))) {
            claim.getMetadata().setOwnerReferences(List.of());
        }
        return claim;
    }

    /** Name of the PersistentVolumeClaim of a replica. */
    public static String volume(ClusterNames names, int ordinal) {
        return VOLUME + "-" + names.hivemindPod(ordinal);
    }

    /** Volume size in the spec, or its default. */
    public static Quantity size(SwarmCluster cluster) {
        var hiveMind = cluster.getSpec().hiveMind();
        var size = hiveMind == null ? null : hiveMind.databaseSize();
        var standard = ResourceRequests.hivemind(cluster.getSpec()).storage();
        return size != null ? size : new Quantity(standard == null ? "1Gi" : standard);
    }

    /** Whether the spec keeps the volumes after the cluster's deletion. */
    public static boolean retained(SwarmCluster cluster) {
        var hiveMind = cluster.getSpec().hiveMind();
        return hiveMind != null && Boolean.TRUE.equals(hiveMind.retainVolumes());
    }

    /** The value that the StatefulSet was created with, else {@code asked}: a claim template cannot change. */
    public static boolean retainedAsWritten(ObservedResources observed, boolean asked) {
        var statefulSet = observed.hivemind();
        if (statefulSet == null || statefulSet.getSpec() == null
                || statefulSet.getSpec().getVolumeClaimTemplates().isEmpty()) {
            return asked;
        }
        return statefulSet.getSpec().getVolumeClaimTemplates().getFirst().getMetadata().getOwnerReferences().isEmpty();
    }
}
