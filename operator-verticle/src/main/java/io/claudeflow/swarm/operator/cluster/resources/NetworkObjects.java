package io.claudeflow.swarm.operator.cluster.resources;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.AutoscalingSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.NetworkSpec;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.operator.shared.identity.MetricsPort;
import io.claudeflow.swarm.operator.shared.spec.MeshProxy;
import io.claudeflow.swarm.spec.ClusterNames;
import io.claudeflow.swarm.spec.LanguageModels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPortBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * NetworkPolicies of a swarm, one per component, made from one list of allowed connections. Every port that is not in the list is closed.
 * They take effect only if the cluster's network plugin enforces NetworkPolicies.
 */
final class NetworkObjects {
    private static final int DNS = 53;
    private static final String NAMESPACE_NAME = "kubernetes.io/metadata.name";
    private static final List<String> WORKERS = List.of(Labels.AGENT, Labels.JOB);

    private final SwarmCluster cluster;
    private final ClusterNames names;
    private final Optional<MeshProxy> proxy;
    private final List<AllowedTraffic> allowed = new ArrayList<>();

    /** A port of a component and the peers that may connect to it. */
    private record AllowedTraffic(String component, int port, List<NetworkPolicyPeer> from) {}

    NetworkObjects(SwarmCluster cluster, ClusterNames names) {
        this.cluster = cluster;
        this.names = names;
        this.proxy = MeshProxy.of(cluster.getSpec());
    }

    List<HasMetadata> desired(ObservedResources observed) {
        hivemind();
        var components = new ArrayList<>(List.of(Labels.HIVEMIND, Labels.OPERATOR, Labels.AGENT, Labels.JOB));
        if (MemoryObjects.wanted(cluster.getSpec()) || observed.memory() != null) {
            memory(MemoryObjects.backend(cluster.getSpec(), observed));
            components.addAll(List.of(Labels.MEMORY_GATEWAY, Labels.MEMORY));
        }
        if (cluster.getSpec().runsNeural() || observed.neural() != null) {
            bus(Labels.NEURAL);
            openToClients(Labels.NEURAL, MeshPorts.NEURAL);
            open(Labels.NEURAL, MeshPorts.NEURAL, Labels.HIVEMIND);
            components.add(Labels.NEURAL);
        }
        if (cluster.getSpec().usesLlm() || observed.modelGateway() != null) {
            bus(Labels.MODEL_GATEWAY);
            open(Labels.MODEL_GATEWAY, MeshPorts.MODEL_GATEWAY, Labels.AGENT, Labels.JOB);
            components.add(Labels.MODEL_GATEWAY);
        }
        if (AutoscalingSpec.served(cluster.getSpec().autoscaling()) || observed.autoscaler() != null) {
            bus(Labels.AUTOSCALER);
            openToClients(Labels.AUTOSCALER, MeshPorts.AUTOSCALER);
            components.add(Labels.AUTOSCALER);
        }
        if (BackupObjects.wanted(cluster, observed) || observed.backup() != null) {
            bus(Labels.BACKUP);
            components.add(Labels.BACKUP);
        }
        metrics(components);
        if (new LanguageModels(cluster.getSpec()).local().isPresent() || observed.llm() != null) {
            open(Labels.LLM, MeshPorts.LLM, Labels.MODEL_GATEWAY);
            components.add(Labels.LLM);
        }
        proxy.ifPresent(mesh -> serviceMesh(mesh, components));
        return components.stream().map(this::policy).toList();
    }

    private void hivemind() {
        bus(Labels.HIVEMIND);
        bus(Labels.OPERATOR);
        open(Labels.HIVEMIND, MeshPorts.RAFT, Labels.HIVEMIND);
        open(Labels.HIVEMIND, MeshPorts.PEER, Labels.HIVEMIND);
        openToClients(Labels.HIVEMIND, MeshPorts.GATEWAY);
        if (HivemindObjects.tcpBridge(cluster)) {
            openToClients(Labels.HIVEMIND, MeshPorts.TCP_BRIDGE);
        }
        // A replica passes requests to the leader, and those of bus clients to the other services.
        open(Labels.HIVEMIND, MeshPorts.GATEWAY, Labels.HIVEMIND);
    }

    private void memory(MemoryBackend backend) {
        bus(Labels.MEMORY_GATEWAY);
        openToClients(Labels.MEMORY_GATEWAY, MeshPorts.MEMORY);
        open(Labels.MEMORY_GATEWAY, MeshPorts.MEMORY, Labels.HIVEMIND);
        int server = backend.port();
        switch (backend) {
            case REDIS -> {
                // Redis itself allows these clients only PING, unless they log in.
                open(Labels.MEMORY, server, Labels.MEMORY_GATEWAY, Labels.MEMORY, Labels.AGENT);
                bus(Labels.MEMORY);
                // For a rolling update from an older release, whose pods have a Sentinel.
                open(Labels.MEMORY, MeshPorts.SENTINEL, Labels.MEMORY);
            }
            case ETCD -> {
                open(Labels.MEMORY, server, Labels.MEMORY_GATEWAY);
                open(Labels.MEMORY, MeshPorts.ETCD_PEER, Labels.MEMORY);
            }
            default -> open(Labels.MEMORY, server, Labels.MEMORY_GATEWAY, Labels.MEMORY);
        }
    }

    /**
     * Opens a tunnel to those who may reach a port behind it. A tunnel leads to every port of its pod, so it is never opened to all pods of the
     * cluster merely because these may read metrics by default.
     */
    private void serviceMesh(MeshProxy mesh, List<String> components) {
        var monitoring = cluster.getSpec().monitoring();
        boolean namedReaders = monitoring != null && monitoring.from() != null;
        for (var traffic : List.copyOf(allowed)) {
            if (namedReaders || !isMetrics(traffic)) {
                mesh.tunnel(traffic.port())
                        .ifPresent(port -> allowed.add(new AllowedTraffic(traffic.component(), port, traffic.from())));
            }
        }
        var readers = metricsReaders();
        for (var component : readers.isEmpty() ? List.<String>of() : components) {
            mesh.sidecarMetrics().forEach(port -> allowed.add(new AllowedTraffic(component, port, readers)));
        }
    }

    private boolean isMetrics(AllowedTraffic traffic) {
        return traffic.port() == MeshPorts.OPERATOR_MONITORING
                || traffic.port() == MetricsPort.of(cluster.getSpec()).number();
    }

    private List<NetworkPolicyPeer> metricsReaders() {
        var monitoring = cluster.getSpec().monitoring();
        if (monitoring != null && !monitoring.on()) {
            return List.of();
        }
        return monitoring == null || monitoring.from() == null ? List.of(anybody()) : monitoring.from();
    }

    private void metrics(List<String> components) {
        var readers = metricsReaders();
        int port = MetricsPort.of(cluster.getSpec()).number();
        // A rule without peers would allow everybody.
        for (var component : readers.isEmpty() ? List.<String>of() : components) {
            boolean operator = component.equals(Labels.OPERATOR);
            allowed.add(new AllowedTraffic(component, operator ? MeshPorts.OPERATOR_MONITORING : port,
                    readers));
        }
    }

    private void bus(String member) {
        var members = new NetworkPolicyPeerBuilder().withNewPodSelector()
                .addToMatchLabels(Labels.MESH, names.cluster())
                .endPodSelector()
                .build();
        allowed.add(new AllowedTraffic(member, MeshPorts.BUS, List.of(members)));
        allowed.add(new AllowedTraffic(member, MeshPorts.HAZELCAST, List.of(members)));
    }

    private void open(String component, int port, String... from) {
        allowed.add(new AllowedTraffic(component, port, Stream.of(from).map(this::pods).toList()));
    }

    private void openToClients(String component, int port) {
        var network = cluster.getSpec().network();
        var ingress = network == null ? null : network.ingress();
        var people = ingress == null || ingress.from() == null ? List.of(neighbours()) : ingress.from();
        allowed.add(new AllowedTraffic(component, port,
                Stream.concat(WORKERS.stream().map(this::pods), people.stream()).toList()));
    }

    private NetworkPolicyPeer pods(String component) {
        return new NetworkPolicyPeerBuilder().withNewPodSelector()
                .withMatchLabels(Labels.selector(names.cluster(), component))
                .endPodSelector()
                .build();
    }

    /** All pods of the namespace. */
    private static NetworkPolicyPeer neighbours() {
        return new NetworkPolicyPeerBuilder().withPodSelector(new LabelSelectorBuilder().build()).build();
    }

    private static NetworkPolicyPeer clusterDns() {
        return new NetworkPolicyPeerBuilder().withNewNamespaceSelector()
                .addToMatchLabels(NAMESPACE_NAME, "kube-system")
                .endNamespaceSelector()
                .withNewPodSelector()
                .addToMatchLabels("k8s-app", "kube-dns")
                .endPodSelector()
                .build();
    }

    private static NetworkPolicyPeer anybody() {
        return new NetworkPolicyPeerBuilder().withNamespaceSelector(new LabelSelectorBuilder().build()).build();
    }

    private HasMetadata policy(String component) {
        var policy = new NetworkPolicyBuilder()
                .withMetadata(ClusterObjects.meta(cluster, names.cluster() + "-" + component, component))
                .withNewSpec()
                .withNewPodSelector()
                .withMatchLabels(Labels.selector(names.cluster(), component))
                .endPodSelector()
                .withIngress(ingress(component))
                .withPolicyTypes("Ingress");
        var kubelet = proxy.stream()
                .flatMap(mesh -> mesh.probeSources().stream())
                .map(range -> new NetworkPolicyPeerBuilder().withNewIpBlock().withCidr(range).endIpBlock().build())
                .toList();
        if (!kubelet.isEmpty()) {
            policy.addNewIngress().withFrom(kubelet).endIngress();
        }
        var egress = WORKERS.contains(component) ? egress() : null;
        if (egress != null) {
            policy.withEgress(egress).addToPolicyTypes("Egress");
        }
        return policy.endSpec().build();
    }

    /** One rule per set of peers, with all ports that these may reach. */
    private List<NetworkPolicyIngressRule> ingress(String component) {
        var byPeers = new LinkedHashMap<List<NetworkPolicyPeer>, List<NetworkPolicyPort>>();
        allowed.stream()
                .filter(traffic -> traffic.component().equals(component))
                .distinct()
                .forEach(traffic -> byPeers.computeIfAbsent(traffic.from(), _ -> new ArrayList<>())
                        .add(port(traffic.port())));
        return byPeers.entrySet()
                .stream()
                .map(rule -> new NetworkPolicyIngressRuleBuilder().withFrom(rule.getKey())
                        .withPorts(rule.getValue())
                        .build())
                .toList();
    }

    /** Egress rules of agents and Jobs; null: no restriction. */
    private @Nullable List<NetworkPolicyEgressRule> egress() {
        var network = cluster.getSpec().network();
        var asked = network == null ? null : network.egress();
        if (network == null || asked == null || network.leavesEgressOpen()) {
            return null;
        }
        var rules = new ArrayList<NetworkPolicyEgressRule>();
        rules.add(new NetworkPolicyEgressRuleBuilder().withPorts(port(DNS), port("UDP", DNS))
                .withTo(network.dns() == NetworkSpec.Dns.CLUSTER ? List.of(clusterDns()) : List.of())
                .build());
        allowed.stream()
                .filter(traffic -> traffic.from().contains(pods(Labels.AGENT)))
                .map(traffic -> new NetworkPolicyEgressRuleBuilder().withTo(pods(traffic.component()))
                        .withPorts(port(traffic.port()))
                        .build())
                .distinct()
                .forEach(rules::add);
        proxy.flatMap(MeshProxy::controlPlane).map(NetworkObjects::towards).ifPresent(rules::add);
        if (asked.rules() != null) {
            rules.addAll(asked.rules());
        }
        return rules;
    }

    private static NetworkPolicyEgressRule towards(MeshProxy.ControlPlane plane) {
        return new NetworkPolicyEgressRuleBuilder().addNewTo()
                .withNewNamespaceSelector()
                .addToMatchLabels(NAMESPACE_NAME, plane.namespace())
                .endNamespaceSelector()
                .withNewPodSelector()
                .withMatchExpressions(new LabelSelectorRequirement(plane.label(), "In", plane.values()))
                .endPodSelector()
                .endTo()
                .withPorts(plane.ports().stream().map(NetworkObjects::port).toList())
                .build();
    }

    private static NetworkPolicyPort port(int number) {
        return port("TCP", number);
    }

    private static NetworkPolicyPort port(String protocol, int number) {
        return new NetworkPolicyPortBuilder().withProtocol(protocol).withPort(new IntOrString(number)).build();
    }
}
