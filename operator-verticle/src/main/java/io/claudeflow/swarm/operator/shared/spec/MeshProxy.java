package io.claudeflow.swarm.operator.shared.spec;

import io.claudeflow.swarm.api.v1alpha1.cluster.NetworkSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.operator.shared.identity.MetricsPort;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How the proxies of the service mesh in {@code spec.network.serviceMesh} carry a swarm's connections, with that mesh's default ports. */
public record MeshProxy(NetworkSpec.ServiceMesh mesh, int metricsPort) {
    /**
     * The ports between the members of a group, which bypass a sidecar. Members connect to the addresses of pods that are not ready yet, and
     * measure the silence of their peers. Istio would also send plain text to a port that is in no Service, which strict mTLS refuses.
     */
    private static final List<Integer> PEER_PORTS = List.of(MeshPorts.ETCD_PEER, MeshPorts.HAZELCAST,
            MemoryBackend.HAZELCAST.port(), MeshPorts.PEER, MeshPorts.RAFT, MeshPorts.BUS, MeshPorts.SENTINEL);
    private static final int LINKERD_INBOUND = 4_143;
    private static final int HBONE = 15_008;

    /** Pods that a sidecar has to reach. They have that label with one of those values. */
    public record ControlPlane(String namespace, String label, List<String> values, List<Integer> ports) {}

    /** Empty: the swarm names no service mesh. */
    public static Optional<MeshProxy> of(SwarmClusterSpec spec) {
        return Optional.ofNullable(spec.network())
                .map(NetworkSpec::serviceMesh)
                .map(mesh -> new MeshProxy(mesh, MetricsPort.of(spec).number()));
    }

    /** The port at which a connection from another pod of the mesh arrives instead of {@code port}; empty: it arrives unchanged. */
    public OptionalInt tunnel(int port) {
        return switch (mesh) {
            case ISTIO -> OptionalInt.empty();
            case ISTIO_AMBIENT -> OptionalInt.of(HBONE);
            case LINKERD -> PEER_PORTS.contains(port) || port == metricsPort || port == MeshPorts.OPERATOR_MONITORING
                    ? OptionalInt.empty()
                    : OptionalInt.of(LINKERD_INBOUND);
        };
    }

    /** The ports on which a sidecar serves its own metrics. */
    public List<Integer> sidecarMetrics() {
        return switch (mesh) {
            case ISTIO -> List.of(15_020, 15_090);
            case ISTIO_AMBIENT -> List.of();
            case LINKERD -> List.of(4_191);
        };
    }

    /** The address ranges from which the kubelet's probes seem to come, if that is not the node, which a NetworkPolicy always admits. */
    public List<String> probeSources() {
        return mesh == NetworkSpec.ServiceMesh.ISTIO_AMBIENT
                ? List.of("169.254.7.127/32", "fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128")
                : List.of();
    }

    /** Empty: the proxy is not in the pod, so the pod's NetworkPolicy does not concern its own connections. */
    public Optional<ControlPlane> controlPlane() {
        return switch (mesh) {
            case ISTIO -> Optional.of(new ControlPlane("istio-system", "app", List.of("istiod"), List.of(15_012)));
            case ISTIO_AMBIENT -> Optional.empty();
            case LINKERD -> Optional.of(new ControlPlane("linkerd", "linkerd.io/control-plane-component",
                    List.of("identity", "destination"), List.of(8_080, 8_086, 8_090)));
        };
    }

    /**
     * Adds to the user's annotations of a component's pods. It asks for a native sidecar, which runs before the init containers, and ends
     * with a Job. Of Linkerd's three names for that, the oldest is known to every version, and yields to the others.
     */
    void annotate(Map<String, String> annotations, String component) {
        if (mesh == NetworkSpec.ServiceMesh.ISTIO_AMBIENT) {
            return;
        }
        boolean istio = mesh == NetworkSpec.ServiceMesh.ISTIO;
        annotations.putIfAbsent(
                istio ? "sidecar.istio.io/nativeSidecar" : "config.alpha.linkerd.io/proxy-enable-native-sidecar",
                "true");
        // A script may use these numbers for the user's own servers, which are behind their proxies.
        var peers = component.equals(Labels.AGENT) || component.equals(Labels.JOB) ? List.<Integer>of() : PEER_PORTS;
        // Prometheus asks the addresses of pods, and need not be in the mesh.
        int metrics = component.equals(Labels.OPERATOR) ? MeshPorts.OPERATOR_MONITORING : metricsPort;
        addPorts(annotations,
                istio ? "traffic.sidecar.istio.io/excludeInboundPorts" : "config.linkerd.io/skip-inbound-ports",
                Stream.concat(peers.stream(), Stream.of(metrics)).toList());
        addPorts(annotations,
                istio ? "traffic.sidecar.istio.io/excludeOutboundPorts" : "config.linkerd.io/skip-outbound-ports",
                peers);
    }

    private static void addPorts(Map<String, String> annotations, String name, List<Integer> ports) {
        var given = Stream.of(annotations.getOrDefault(name, "").split(",", -1)).map(String::strip);
        var all = Stream.concat(given, ports.stream().map(String::valueOf))
                .filter(port -> !port.isEmpty())
                .distinct()
                .collect(Collectors.joining(","));
        if (!all.isEmpty()) {
            annotations.put(name, all);
        }
    }
}
