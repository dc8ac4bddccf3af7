package io.claudeflow.swarm.operator.cluster.resources;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.operator.Golden;
import io.claudeflow.swarm.operator.cluster.resources.SwarmNetwork.Endpoint;
import io.claudeflow.swarm.operator.shared.identity.MetricsPort;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Gives swarms with every component the manual's settings for each service mesh, and follows each connection that works without a mesh
 * through that mesh's proxies. The ports and annotations of the meshes are from their own sources, and so are not shared with the operator.
 */
class ServiceMeshTest {
    private static final String ISTIO = "Istio with sidecars";
    private static final String AMBIENT = "Istio in ambient mode";
    private static final String LINKERD = "Linkerd";
    private static final String ISTIO_IN = "traffic.sidecar.istio.io/excludeInboundPorts";
    private static final String ISTIO_OUT = "traffic.sidecar.istio.io/excludeOutboundPorts";
    private static final String LINKERD_IN = "config.linkerd.io/skip-inbound-ports";
    private static final String LINKERD_OUT = "config.linkerd.io/skip-outbound-ports";

    private static final Endpoint CLIENT = Endpoint.other("a client", Golden.SWARM.namespace(), Map.of());
    private static final Endpoint PROMETHEUS = Endpoint.other("Prometheus", "monitoring", Map.of());
    private static final String ALL_COMPONENTS = """
            topology: mesh
            agentTemplate: {llm: {}}
            neural: {enabled: true}
            autoscaling: {enabled: true, minReplicas: 1, maxReplicas: 3}
            hiveMind: {replicas: 3, backupEnabled: true}
            network: {egress: closed, tcpBridge: true}
            """;
    private static final List<Variant> VARIANTS = List.of(new Variant("memory: {type: redis, replication: 3}", true),
            new Variant("memory: {type: etcd, replication: 3}", true),
            new Variant("memory: {type: hazelcast, replication: 3}", true),
            new Variant("memory: {type: etcd, replication: 1}", false), new Variant("""
                    memory: {type: redis, replication: 1}
                    monitoring:
                      enabled: true
                      metricsPort: 9191
                      from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]""", false));

    private record Variant(String spec, boolean certified) {
        SwarmNetwork with(JsonNode settings) {
            var all = (ObjectNode) yaml(ALL_COMPONENTS + spec);
            settings.path("spec")
                    .properties()
                    .forEach(field -> all.withObjectProperty(field.getKey()).setAll((ObjectNode) field.getValue()));
            var cluster = (ObjectNode) yaml("metadata: {name: %s, namespace: %s, uid: u, generation: 1}"
                    .formatted(Golden.SWARM.cluster(), Golden.SWARM.namespace()));
            return new SwarmNetwork(KubernetesClients.JSON.convertValue(cluster.set("spec", all), SwarmCluster.class),
                    certified);
        }

        SwarmNetwork plain() {
            return with(yaml("spec: {}"));
        }

        SwarmNetwork in(String mesh) {
            return with(manual(mesh).getFirst());
        }
    }

    private record Connection(Endpoint from, Endpoint to, int port) {}

    static List<Variant> variants() {
        return VARIANTS;
    }

    private static JsonNode yaml(String text) {
        return KubernetesClients.JSON.unmarshal(text, JsonNode.class);
    }

    /** The blocks of YAML under that heading. */
    private static List<JsonNode> manual(String heading) {
        try {
            var page = Files.readString(Path.of("../docs/operating/company-clusters.md"));
            var section = page.split("\n### " + heading + "\n", -1)[1].split("\n##", -1)[0];
            return Pattern.compile("(?s)```yaml\n(.*?)```")
                    .matcher(section)
                    .results()
                    .map(block -> yaml(block.group(1)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Between the pods in the mesh, and to the ports that the swarm has without one. */
    private static List<Connection> connections(SwarmNetwork plain, SwarmNetwork meshed, boolean allowed) {
        var all = new ArrayList<Connection>();
        for (var from : Stream.concat(meshed.pods().stream(), Stream.of(CLIENT)).toList()) {
            for (var to : meshed.pods()) {
                plain.openPorts(to)
                        .stream()
                        .filter(port -> !isMetrics(plain, port) && plain.allows(from, to, port) == allowed)
                        .forEach(port -> all.add(new Connection(from, to, port)));
            }
        }
        assertTrue(all.size() > 50, all::toString);
        return all;
    }

    private static boolean isMetrics(SwarmNetwork swarm, int port) {
        return swarm.pods()
                .stream()
                .flatMap(pod -> pod.spec().getContainers().stream())
                .flatMap(container -> container.getPorts().stream())
                .anyMatch(one -> one.getName().equals("metrics") && one.getContainerPort() == port);
    }

    private static Stream<Connection> scrapes(SwarmNetwork plain, SwarmNetwork meshed) {
        return meshed.pods()
                .stream()
                .flatMap(pod -> plain.openPorts(pod)
                        .stream()
                        .filter(port -> isMetrics(plain, port))
                        .map(port -> new Connection(PROMETHEUS, pod, port)));
    }

    /** The other tests take their ports from the policies, so these must not lack one. */
    @Test
    void everyPortOfAPodAServiceOrTheContractIsInAPolicy() throws IllegalAccessException {
        var everOpen = new TreeSet<Integer>();
        var everUsed = new TreeSet<Integer>();
        var components = new TreeSet<String>();
        for (var variant : VARIANTS) {
            var swarm = variant.plain();
            var open = new TreeSet<Integer>();
            swarm.pods().forEach(pod -> open.addAll(swarm.openPorts(pod)));
            for (var pod : swarm.pods()) {
                var used = pod.mentionedPorts();
                swarm.servicePorts(pod).forEach(port -> used.add(port.getPort()));
                everUsed.addAll(used);
                used.removeIf(port -> open.contains(port));
                assertEquals(Set.of(), used, pod + " in " + variant);
                pod.spec()
                        .getContainers()
                        .forEach(container -> container.getPorts()
                                .forEach(port -> assertTrue(swarm.openPorts(pod).contains(port.getContainerPort()),
                                        pod + " " + port)));
                components.add(pod.name());
            }
            everOpen.addAll(open);
        }
        for (var constant : MeshPorts.class.getFields()) {
            assertTrue(everOpen.contains(constant.getInt(null)), constant.getName());
        }
        assertTrue(everUsed.contains(MeshPorts.ETCD_PEER), "ports are also found in arguments");
        assertEquals("[agent, autoscaler, backup, hivemind, job, llm, memory, memory-gateway, model-gateway, neural,"
                + " operator]", components.toString());
    }

    /** Istio uses mTLS to the address of a pod only for a port of a headless Service that it does not take for HTTP. */
    @ParameterizedTest
    @MethodSource("variants")
    void withStrictMtlsAPortBypassesBothSidecarsOrIsInAService(Variant variant) {
        var swarm = variant.in(ISTIO);
        for (var one : connections(variant.plain(), swarm, true)) {
            boolean bypasses = one.to().lists(ISTIO_IN, one.port());
            assertEquals(bypasses, one.from().lists(ISTIO_OUT, one.port()), one::toString);
            assertTrue(bypasses || swarm.servicePorts(one.to())
                    .anyMatch(port -> port.getPort() == one.port()
                            && List.of("tcp", "tls", "https").contains(String.valueOf(port.getAppProtocol()))),
                    one::toString);
            assertTrue(swarm.allows(one.from(), one.to(), one.port()), one::toString);
        }
        scrapes(variant.plain(), swarm).forEach(one -> assertTrue(
                one.to().lists(ISTIO_IN, one.port()) && swarm.allows(one.from(), one.to(), one.port()), one::toString));
        var istiod = Endpoint.other("istiod", "istio-system", Map.of("app", "istiod"));
        for (var pod : swarm.pods()) {
            assertTrue(swarm.allows(pod, istiod, 15_012) && swarm.allows(PROMETHEUS, pod, 15_020), pod::toString);
            assertEquals("true", pod.annotations().get("sidecar.istio.io/nativeSidecar"), "init containers need it");
        }
    }

    /** Linkerd sends a connection to the other pod's port 4143, unless one of the two skips its port. */
    @ParameterizedTest
    @MethodSource("variants")
    void linkerdReachesItsInboundPortOrIsSkipped(Variant variant) {
        var swarm = variant.in(LINKERD);
        var plain = variant.plain();
        Stream.concat(connections(plain, swarm, true).stream(), scrapes(plain, swarm))
                .forEach(one -> assertTrue(swarm.allows(one.from(), one.to(), linkerdPort(one)), one::toString));
        connections(plain, swarm, false)
                .forEach(one -> assertFalse(swarm.allows(one.from(), one.to(), linkerdPort(one)), one::toString));
        for (var pod : swarm.pods()) {
            Map.of(8_080, "identity", 8_086, "destination", 8_090, "destination")
                    .forEach((port, name) -> assertTrue(swarm.allows(pod,
                            Endpoint.other(name, "linkerd", Map.of("linkerd.io/control-plane-component", name)), port),
                            pod + " to " + port));
            assertTrue(swarm.allows(PROMETHEUS, pod, 4_191), pod::toString);
            assertEquals("true", pod.annotations().get("config.alpha.linkerd.io/proxy-enable-native-sidecar"));
        }
    }

    /** The proxy forwards to whichever port a client names, unless a Server without an authorization selects that port. */
    @ParameterizedTest
    @MethodSource("variants")
    void linkerdsInboundPortLeadsToNoOtherPort(Variant variant) {
        var swarm = variant.in(LINKERD);
        var plain = variant.plain();
        var servers = manual(LINKERD).getLast().path("items");
        Predicate<Connection> refused = one -> servers.valueStream()
                .anyMatch(server -> server.at("/spec/port").asInt() == one.port()
                        && selects(server.at("/spec/podSelector/matchLabels"), one.to()));

        connections(plain, swarm, false).forEach(
                one -> assertTrue(!swarm.allows(one.from(), one.to(), 4_143) || refused.test(one), one::toString));
        connections(plain, swarm, true)
                .forEach(one -> assertFalse(linkerdPort(one) == 4_143 && refused.test(one), one::toString));
    }

    private static boolean selects(JsonNode labels, Endpoint pod) {
        return !labels.isEmpty() && labels.propertyStream()
                .allMatch(label -> label.getValue().asText().equals(pod.labels().get(label.getKey())));
    }

    private static int linkerdPort(Connection one) {
        return one.from().lists(LINKERD_OUT, one.port()) || one.to().lists(LINKERD_IN, one.port()) ? one.port() : 4_143;
    }

    /** No port can be excluded in ambient mode, so only the manual's AuthorizationPolicy tells the ports behind 15008 apart. */
    @ParameterizedTest
    @MethodSource("variants")
    void ambientModeReachesItsTunnelAndOpensNoOtherPort(Variant variant) {
        var swarm = variant.in(AMBIENT);
        var plain = variant.plain();
        var policy = manual(AMBIENT).getLast();
        connections(plain, swarm, true).forEach(
                one -> assertTrue(swarm.allows(one.from(), one.to(), 15_008) && !denies(policy, one), one::toString));
        var opened = connections(plain, swarm, false).stream()
                .filter(one -> swarm.allows(one.from(), one.to(), 15_008) && !denies(policy, one))
                .filter(one -> !one.from().labels().containsKey("swarm.claudeflow.io/mesh")
                        && !List.of("memory", "llm").contains(one.from().name()))
                .toList();
        assertEquals(List.of(), opened, "only the swarm's own services may gain a port");
        for (var one : scrapes(plain, swarm).toList()) {
            assertTrue(swarm.allows(PROMETHEUS, one.to(), one.port()), one::toString);
            assertEquals(variant.spec().contains("from:"), swarm.allows(PROMETHEUS, one.to(), 15_008), one::toString);
        }
        var accounts = Golden.all(swarm.objects(), ServiceAccount.class)
                .stream()
                .map(account -> account.getMetadata().getName())
                .toList();
        for (var pod : swarm.pods()) {
            assertTrue(accounts.contains(pod.account()), pod::toString);
            for (int port : plain.openPorts(pod)) {
                assertTrue(swarm.allowsRange("169.254.7.127/32", pod, port)
                        && swarm.allowsRange("fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128", pod, port), pod::toString);
            }
        }
    }

    private static boolean denies(JsonNode policy, Connection one) {
        assertEquals("DENY", policy.at("/spec/action").asText());
        var principal = "*/ns/" + one.from().namespace() + "/sa/" + one.from().account();
        return selects(policy.at("/spec/selector/matchLabels"), one.to())
                && has(policy.at("/spec/rules/0/to/0/operation/ports"), String.valueOf(one.port()))
                && !has(policy.at("/spec/rules/0/from/0/source/notPrincipals"), principal);
    }

    private static boolean has(JsonNode list, String text) {
        return list.valueStream().anyMatch(entry -> entry.asText().equals(text));
    }

    /** The pods could not listen on it, and the policies would open the mesh's tunnel to every reader of metrics. */
    @ParameterizedTest
    @CsvSource({"istio, 15020", "istio-ambient, 15008", "linkerd, 4143"})
    void aPortOfTheProxyIsRefusedForMetrics(String mesh, int port) {
        var monitoring = "monitoring: {enabled: true, metricsPort: " + port + "}";
        var plain = KubernetesClients.JSON.unmarshal(monitoring, SwarmClusterSpec.class);
        var meshed = KubernetesClients.JSON.unmarshal(monitoring + "\nnetwork: {serviceMesh: " + mesh + "}",
                SwarmClusterSpec.class);

        assertEquals(port, MetricsPort.of(plain).number());
        assertEquals(MetricsPort.DEFAULT, MetricsPort.of(meshed));
        assertTrue(MetricsPort.problem(meshed).orElseThrow().contains(port + " is a port of the service mesh's proxy"));
    }

    @Test
    void theUsersAnnotationsAreKept() {
        var swarm = VARIANTS.getFirst()
                .with(yaml("""
                        spec:
                          network: {serviceMesh: istio}
                          pods: {annotations: {%s: "5432, 5701", sidecar.istio.io/nativeSidecar: "false"}}"""
                        .formatted(ISTIO_OUT)));
        var annotations = swarm.pods().getFirst().annotations();

        assertEquals("5432,5701,2380,5702,7444,7445,15701,26379", annotations.get(ISTIO_OUT));
        assertEquals("false", annotations.get("sidecar.istio.io/nativeSidecar"));
    }
}
