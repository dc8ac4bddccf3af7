package io.claudeflow.swarm.operator.cluster.resources;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.ArtifactsSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.MemoryGatewaySpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.MemorySpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.NeuralSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.operator.shared.identity.PodParts;
import io.claudeflow.swarm.operator.shared.spec.ResourceRequests;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Objects of a swarm's shared memory: the backend that stores the entries, and the gateway in front of it. If the spec drops the memory,
 * its pods are scaled to 0, and its volumes stay as long as the SwarmCluster.
 */
public final class MemoryObjects {
    static final String DATA = "/data";
    static final String CREDENTIALS = "/etc/memory";
    /** Key of the Secret: the Redis users, as an {@code aclfile}. */
    public static final String USERS = "users.acl";
    /** Key of the Secret: the start configuration of a Redis with replicas. */
    public static final String REPLICA = "replica.conf";

    private static final MemorySpec NOTHING_SAID = new MemorySpec(null, null, null, null, null, null, null, null, null,
            null, null, null);
    private static final Quantity SIZE = new Quantity("1Gi");
    private static final String FOLDER = "/files";
    private static final Quantity FOLDER_LIMIT = new Quantity("10Gi");
    private static final BigDecimal VOLUME = BigDecimal.valueOf(4);
    /**
     * Volume size per size of entries: Redis rewrites its append-only file when that has grown by half, next to the old one, and stops when the
     * volume is full.
     */
    private static final BigInteger FILES = BigInteger.valueOf(3);
    private static final BigDecimal LIMIT = BigDecimal.valueOf(2);
    /** Gateways of a memory with copies: one may fail. */
    private static final int GATEWAYS = 2;

    private final SwarmCluster cluster;
    private final MemorySpec spec;
    private final ClusterNames names;
    private final Images images;
    private final MemoryKeys keys;

    public MemoryObjects(SwarmCluster cluster, ClusterNames names, Images images) {
        this.cluster = cluster;
        this.spec = Objects.requireNonNullElse(cluster.getSpec().memoryOrDefault(), NOTHING_SAID);
        this.names = names;
        this.images = images;
        this.keys = new MemoryKeys(spec, names);
    }

    /** Whether the spec has a memory. */
    public static boolean wanted(SwarmClusterSpec spec) {
        return spec.memoryOrDefault() != null;
    }

    static Optional<Integer> gateways(SwarmClusterSpec spec) {
        return Optional.ofNullable(spec.memoryGateway()).map(MemoryGatewaySpec::replicas);
    }

    List<HasMetadata> desired(ObservedResources observed) {
        boolean wanted = wanted(cluster.getSpec());
        if (!wanted && observed.memory() == null) {
            return List.of();
        }
        int copies = copies(spec, observed);
        var volume = volume(spec, observed);
        var server = MemoryServer.of(backend(spec, observed), names, room(spec, observed), volume != null,
                spec.durability() == MemorySpec.Durability.ASYNC, copies);
        var desired = new ArrayList<>(
                List.of(ClusterObjects.service(cluster, names.memory(), Labels.MEMORY, server.backend().word(),
                        server.backend().port(),
                        copies > 1),
                        ClusterObjects.service(cluster, names.memoryGateway(), Labels.MEMORY_GATEWAY, "http",
                                MeshPorts.MEMORY, false),
                        statefulSet(wanted ? copies : 0, copies, server, volume),
                        gateway(wanted ? gateways(cluster.getSpec()).orElse(Math.min(copies, GATEWAYS)) : 0, server,
                                volume != null, observed.volumes().files()),
                        ClusterObjects.disruption(cluster, names.memoryGateway(), Labels.MEMORY_GATEWAY)));
        if (copies > 1) {
            desired.add(ClusterObjects.disruption(cluster, names.memory(), Labels.MEMORY));
        }
        return desired;
    }

    private HasMetadata statefulSet(int replicas, int copies, MemoryServer server, @Nullable Quantity volume) {
        var pod = pod(Labels.MEMORY, container(server));
        boolean supervised = copies > 1 && server.backend() == MemoryBackend.REDIS;
        if (supervised) {
            pod.addToContainers(new RedisSupervisor(cluster, names, images, server).container());
        }
        if (volume == null) {
            pod.addToVolumes(new VolumeBuilder().withName("data").withNewEmptyDir().endEmptyDir().build());
        }
        var labels = supervised
                ? Labels.member(names.cluster(), Labels.MEMORY)
                : Labels.of(names.cluster(), Labels.MEMORY, Labels.CLUSTER_OPERATOR);
        var set = ClusterObjects.statefulSet(cluster, names.memory(), Labels.MEMORY, names.memory(), replicas,
                ClusterObjects.podTemplate(labels, pod.build()),
                volume == null ? List.of() : List.of(ClusterObjects.claim(cluster, Labels.MEMORY, volume)));
        set.getMetadata().getAnnotations().put(Labels.COPIES, String.valueOf(copies));
        // Kubernetes would replace a single server without a volume at any change of its template, and so delete the entries. A member
        // of Hazelcast runs classes of this release, so it has to be replaced together with the gateway.
        boolean volatileServer = volume == null && server.backend() != MemoryBackend.HAZELCAST;
        set.getSpec().setUpdateStrategy(volatileServer ? ClusterObjects.onDelete() : ClusterObjects.updates(copies));
        return set;
    }

    private PodSpecBuilder pod(String component, Container container) {
        return PodParts.withoutApiAccess()
                .withAffinity(PodParts.apart(Labels.selector(names.cluster(), component)))
                .withContainers(container)
                .addToVolumes(PodParts.secret("credentials", names.memory()));
    }

    private Container container(MemoryServer server) {
        return new ContainerBuilder().withName(Labels.MEMORY)
                .withImage(images.memoryServer(server.backend()))
                .withImagePullPolicy(images.pullPolicy())
                .withCommand(server.command())
                .withArgs(server.arguments())
                .withEnv(PodParts.self(names, cluster.getMetadata().getUid()))
                .addAllToEnv(server.env())
                .withPorts(PodParts.port(server.backend().word(), server.backend().port()))
                .withVolumeMounts(mounts())
                .withReadinessProbe(server.ready())
                .withResources(ResourceRequests.memory(cluster.getSpec())
                        .within(times(size(spec), LIMIT).add(server.beside())))
                .withSecurityContext(PodParts.containerSecurity())
                .build();
    }

    /** Mounts of the containers in a memory pod. */
    static List<VolumeMount> mounts() {
        return List.of(PodParts.scratchMount(), PodParts.mount("data", DATA),
                PodParts.readOnlyMount("credentials", CREDENTIALS));
    }

    public static MemoryBackend backend(SwarmClusterSpec cluster, ObservedResources observed) {
        return backend(Objects.requireNonNullElse(cluster.memoryOrDefault(), NOTHING_SAID), observed);
    }

    /** Backend of the running memory, else the one in the spec. */
    public static MemoryBackend backend(MemorySpec spec, ObservedResources observed) {
        if (observed.memory() == null) {
            return spec.type() == null ? MemoryBackend.REDIS : MemoryBackend.valueOf(spec.type().name());
        }
        var port = observed.memory()
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .getPorts()
                .getFirst()
                .getName();
        return Arrays.stream(MemoryBackend.values())
                .filter(backend -> backend.word().equals(port))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Number of pods with a copy of each entry. Fixed as long as there are entries, in pods or on volumes: every pod has to know the
     * number, and telling it takes a restart, which might lose the last copy.
     */
    public static int copies(MemorySpec spec, ObservedResources observed) {
        var made = observed.memory();
        if (made == null) {
            return Objects.requireNonNullElse(spec.replication(), 1);
        }
        int running = Objects.requireNonNullElse(made.getSpec().getReplicas(), 0);
        if (running > 0) {
            // The number of pods may be from kubectl scale.
            return Integer
                    .parseInt(made.getMetadata().getAnnotations().getOrDefault(Labels.COPIES, String.valueOf(running)));
        }
        return made.getSpec().getVolumeClaimTemplates().isEmpty()
                ? copies(spec, ObservedResources.NOTHING)
                : Integer.parseInt(made.getMetadata().getAnnotations().getOrDefault(Labels.COPIES, "1"));
    }

    /** Space for entries, in bytes: the size in the spec, or less if an existing volume is too small for it. */
    private static BigInteger room(MemorySpec spec, ObservedResources observed) {
        var size = size(spec).getNumericalAmount().toBigInteger();
        var made = volume(spec, observed);
        var grown = observed.volumes().memory();
        var volume = made != null && grown != null && grown.compareTo(made) > 0 && made.compareTo(storage(spec)) < 0
                ? grown
                : made;
        return volume == null || backend(spec, observed) != MemoryBackend.REDIS
                ? size
                : size.min(volume.getNumericalAmount().toBigInteger().divide(FILES));
    }

    /** Whether the volume is too small for the size in the spec. */
    public static boolean cramped(MemorySpec spec, ObservedResources observed) {
        return room(spec, observed).compareTo(size(spec).getNumericalAmount().toBigInteger()) < 0;
    }

    private static Quantity size(MemorySpec spec) {
        return spec.size() == null ? SIZE : spec.size();
    }

    private static Quantity times(Quantity quantity, BigDecimal factor) {
        return new Quantity(new BigDecimal(quantity.getAmount()).multiply(factor).toPlainString(),
                quantity.getFormat());
    }

    /**
     * Whether backend and copies are still those in the spec, and the memory has no volumes that the spec refuses. They stay as they were
     * created: a StatefulSet's claim templates cannot change, and one backend cannot read another one's data.
     */
    public static boolean asMade(SwarmCluster cluster, ObservedResources observed) {
        var spec = Objects.requireNonNullElse(cluster.getSpec().memoryOrDefault(), NOTHING_SAID);
        return backend(spec, ObservedResources.NOTHING) == backend(spec, observed)
                && copies(spec, ObservedResources.NOTHING) == copies(spec, observed)
                && (hasVolumes(spec, ObservedResources.NOTHING) || !hasVolumes(spec, observed));
    }

    /** Whether the running memory has volumes, or else whether a new one gets them. */
    public static boolean hasVolumes(MemorySpec spec, ObservedResources observed) {
        return volume(spec, observed) != null;
    }

    /** Size of the volume; null: there is none. */
    private static @Nullable Quantity volume(MemorySpec spec, ObservedResources observed) {
        if (observed.memory() != null) {
            return observed.memory()
                    .getSpec()
                    .getVolumeClaimTemplates()
                    .stream()
                    .map(claim -> claim.getSpec().getResources().getRequests().get("storage"))
                    .findFirst()
                    .orElse(null);
        }
        boolean kept = switch (backend(spec, observed).volume()) {
            case NEVER -> false;
            case OPTIONAL -> !Boolean.FALSE.equals(spec.persistence());
            case WITH_COPIES -> !Boolean.FALSE.equals(spec.persistence()) || copies(spec, observed) > 1;
        };
        return kept ? storage(spec) : null;
    }

    /** The size that the spec asks of each volume. */
    public static Quantity storage(MemorySpec spec) {
        return spec.storage() == null ? times(size(spec), VOLUME) : spec.storage();
    }

    /** The limit of the folder for the files of tasks, in a swarm that has one. */
    public static Quantity folderLimit(SwarmClusterSpec spec) {
        return Optional.ofNullable(spec.artifacts()).map(ArtifactsSpec::size).orElse(FOLDER_LIMIT);
    }

    private HasMetadata gateway(int replicas, MemoryServer server, boolean persistent, boolean folder) {
        var container = new ContainerBuilder(gatewayContainer(server));
        var pod = pod(Labels.MEMORY_GATEWAY, container.build()).addAllToVolumes(keys.volumes());
        if (!persistent) {
            container.addToEnv(PodParts.env(MemoryVariables.VOLATILE, "true"));
        }
        if (folder) {
            pod.addToVolumes(
                    new VolumeBuilder().withName("files").withNewPersistentVolumeClaim(names.files(), null).build());
            container.addToVolumeMounts(PodParts.mount("files", FOLDER))
                    .addToEnv(PodParts.env(MemoryVariables.FOLDER, FOLDER), PodParts.env(MemoryVariables.FOLDER_LIMIT,
                            folderLimit(cluster.getSpec()).getNumericalAmount()
                                    .min(BigDecimal.valueOf(Long.MAX_VALUE / 2))
                                    .toBigInteger()
                                    .toString()));
        }
        var artifacts = cluster.getSpec().artifacts();
        if (artifacts != null && artifacts.path() != null) {
            S3Access.add(Objects.requireNonNullElse(artifacts.storage(), new NeuralSpec.StorageSpec(null, null, null)),
                    MemoryVariables.PREFIX, pod, container);
            container.addToEnv(PodParts.env(MemoryVariables.ARTIFACTS,
                    artifacts.path().replaceAll("^s3://|/+$", "") + "/" + names.namespace() + "/" + names.cluster()));
        }
        return ClusterObjects.deployment(cluster, names.memoryGateway(), Labels.MEMORY_GATEWAY, replicas,
                pod.withContainers(container.build()).build());
    }

    private Container gatewayContainer(MemoryServer server) {
        var env = PodParts.member(names, cluster.getMetadata().getUid());
        env.add(PodParts.env(MeshVariables.MONITORING_PORT, String.valueOf(MeshPorts.MONITORING)));
        env.addAll(PodParts.tracing(cluster.getSpec()));
        env.add(PodParts.env(server.backend().variable(), server.address()));
        env.add(PodParts.env(MemoryVariables.CREDENTIALS, CREDENTIALS));
        if (server.replicas() > 0) {
            env.add(PodParts.env(MemoryVariables.REPLICAS, String.valueOf(server.replicas())));
        }
        env.add(keys.env());
        if (spec.cachePolicy() != null) {
            env.add(PodParts.env(MemoryVariables.CACHE_POLICY, spec.cachePolicy().name()));
        }
        if (spec.agentRate() != null) {
            env.add(PodParts.env(MemoryVariables.AGENT_RATE, String.valueOf(spec.agentRate())));
        }
        if (spec.agentQuota() != null) {
            env.add(PodParts.env(MemoryVariables.AGENT_QUOTA,
                    spec.agentQuota().getNumericalAmount().toBigInteger().toString()));
        }
        if (Boolean.TRUE.equals(spec.compression())) {
            env.add(PodParts.env(MemoryVariables.COMPRESSION, "true"));
        }
        return PodParts.httpService(Labels.MEMORY_GATEWAY, MeshPorts.MEMORY)
                .withImage(images.memoryGateway())
                .withImagePullPolicy(images.pullPolicy())
                .withEnv(env)
                .addToVolumeMounts(PodParts.readOnlyMount("credentials", CREDENTIALS))
                .addAllToVolumeMounts(keys.mounts())
                .withResources(ResourceRequests.MEMORY_GATEWAY.requirements())
                .build();
    }
}
