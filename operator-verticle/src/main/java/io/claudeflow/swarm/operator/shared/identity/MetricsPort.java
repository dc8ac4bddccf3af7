package io.claudeflow.swarm.operator.shared.identity;

import io.claudeflow.swarm.api.v1alpha1.cluster.NetworkSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The port on which the pods of a swarm serve metrics and answer probes. The mesh operator has its own. */
public record MetricsPort(int number) {
    public static final MetricsPort DEFAULT = new MetricsPort(MeshPorts.MONITORING);

    private static final String NAME = "metrics";
    /** Pods do not run as root. */
    private static final int FIRST_UNPRIVILEGED = 1_024;
    private static final Set<Integer> TAKEN = Stream
            .concat(Stream.of(MeshPorts.BUS, MeshPorts.HAZELCAST, MeshPorts.GATEWAY, MeshPorts.PEER, MeshPorts.RAFT,
                    MeshPorts.MEMORY, MeshPorts.NEURAL, MeshPorts.AUTOSCALER, MeshPorts.TCP_BRIDGE,
                    MeshPorts.ETCD_PEER), Stream.of(MemoryBackend.values()).map(MemoryBackend::port))
            .collect(Collectors.toUnmodifiableSet());
    /** The proxies listen on these in the pod's own network, also in Istio's ambient mode. */
    private static final Set<Integer> OF_ISTIO = Set.of(15_000, 15_001, 15_006, 15_008, 15_020, 15_021, 15_053, 15_090);
    private static final Set<Integer> OF_LINKERD = Set.of(4_140, 4_143, 4_190, 4_191);

    /** The port of the spec; the default if that one has a {@link #problem}, because no pod would start. */
    public static MetricsPort of(SwarmClusterSpec spec) {
        return problem(spec).isPresent() ? DEFAULT : new MetricsPort(asked(spec));
    }

    /** Why the port of the spec cannot be used. */
    public static Optional<String> problem(SwarmClusterSpec spec) {
        int port = asked(spec);
        return objection(port, spec).map(reason -> "spec.monitoring.metricsPort: " + port + " is " + reason
                + ", so the pods use " + DEFAULT.number + "; choose another one.");
    }

    private static Optional<String> objection(int port, SwarmClusterSpec spec) {
        if (TAKEN.contains(port)) {
            return Optional.of("a port of the swarm's services");
        }
        if (port < FIRST_UNPRIVILEGED) {
            return Optional.of("below 1024");
        }
        return Optional.ofNullable(spec.network())
                .map(NetworkSpec::serviceMesh)
                .filter(mesh -> (mesh == NetworkSpec.ServiceMesh.LINKERD ? OF_LINKERD : OF_ISTIO).contains(port))
                .map(_ -> "a port of the service mesh's proxy");
    }

    private static int asked(SwarmClusterSpec spec) {
        var monitoring = spec.monitoring();
        var port = monitoring == null ? null : monitoring.metricsPort();
        return port == null ? DEFAULT.number : port;
    }

    /**
     * Moves the containers of a pod that serve metrics on the default port to this one, with their probes, and names the port so that
     * Prometheus finds it.
     */
    public PodSpec on(PodSpec pod) {
        var moved = new PodSpecBuilder(pod).build();
        moved.getContainers().stream().filter(MetricsPort::servesOnDefault).forEach(this::move);
        return moved;
    }

    private static boolean servesOnDefault(Container container) {
        return container.getEnv().contains(DEFAULT.variable()) || container.getPorts().contains(DEFAULT.port());
    }

    private void move(Container container) {
        if (!equals(DEFAULT)) {
            container.getEnv().remove(DEFAULT.variable());
            container.getEnv().add(variable());
        }
        container.getPorts().remove(DEFAULT.port());
        container.getPorts().add(port());
        Stream.of(container.getLivenessProbe(), container.getReadinessProbe())
                .filter(probe -> probe != null && probe.getHttpGet() != null)
                .forEach(probe -> probe.getHttpGet().setPort(new IntOrString(number)));
    }

    private EnvVar variable() {
        return PodParts.env(MeshVariables.MONITORING_PORT, String.valueOf(number));
    }

    private ContainerPort port() {
        return PodParts.port(NAME, number);
    }
}
