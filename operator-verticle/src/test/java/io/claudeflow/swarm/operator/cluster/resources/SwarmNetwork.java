package io.claudeflow.swarm.operator.cluster.resources;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.operator.Golden;
import io.claudeflow.swarm.operator.mesh.agent.AgentPodTest;
import io.claudeflow.swarm.operator.mesh.job.TaskJobs;
import io.claudeflow.swarm.operator.mesh.task.TaskGoldenTest;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The pods that the operators make for a swarm, and what its NetworkPolicies let through, by the rules of Kubernetes. */
final class SwarmNetwork {
    /** A port in a declaration, a probe, an address, an argument or a variable. */
    private static final Pattern PORT = Pattern
            .compile("(?:[pP]ort\":|[\\w)]:|--port\",\"|_PORT\",\"value\":\")(\\d{4,5})\\b");

    private final List<HasMetadata> objects;
    private final List<Endpoint> pods = new ArrayList<>();

    /** A pod. */
    record Endpoint(String name, String namespace, Map<String, String> labels, Map<String, String> annotations,
            PodSpec spec) {
        /** A pod that is no part of the swarm. */
        static Endpoint other(String name, String namespace, Map<String, String> labels) {
            return new Endpoint(name, namespace, labels, Map.of(), new PodSpec());
        }

        String account() {
            return Objects.requireNonNullElse(spec.getServiceAccountName(), "default");
        }

        /** Whether that annotation lists the port. */
        boolean lists(String annotation, int port) {
            return List.of(annotations.getOrDefault(annotation, "").split(",", -1)).contains(String.valueOf(port));
        }

        /** The ports that its containers are told to listen on, or to connect to. */
        Set<Integer> mentionedPorts() {
            var ports = new TreeSet<Integer>();
            PORT.matcher(KubernetesClients.JSON.asJson(spec))
                    .results()
                    .forEach(found -> ports.add(Integer.valueOf(found.group(1))));
            return ports;
        }

        @Override
        public String toString() {
            return name;
        }
    }

    SwarmNetwork(SwarmCluster cluster, boolean certified) {
        var observed = new ObservedResources(null, null, null, null, null, null, null, null, null, null,
                certified ? new PodCertificate("authorities") : null, List.of(), ObservedVolumes.NONE);
        objects = ClusterObjects.desired(cluster, observed, Golden.IMAGES, new MeshOperators(1, null)).mesh();
        Golden.all(objects, StatefulSet.class).forEach(set -> add(set.getSpec().getTemplate()));
        Golden.all(objects, Deployment.class).forEach(deployment -> add(deployment.getSpec().getTemplate()));
        var agent = AgentPodTest.podIn(cluster.getSpec());
        add(new PodTemplateSpec(agent.getMetadata(), agent.getSpec()));
        var task = KubernetesClients.JSON.unmarshal("metadata: {name: t, uid: u}\nspec: {task: ls, execution: job}",
                SwarmTask.class);
        var job = TaskJobs.desired(task, TaskGoldenTest.accepted(task, cluster), new StepKey("u", "", 1), cluster,
                Golden.SWARM, Golden.IMAGES);
        add(Golden.one(job, Job.class).getSpec().getTemplate());
    }

    private void add(PodTemplateSpec pod) {
        var meta = pod.getMetadata();
        pods.add(new Endpoint(Objects.requireNonNull(meta.getLabels().get(Labels.COMPONENT)), Golden.SWARM.namespace(),
                meta.getLabels(), meta.getAnnotations(), pod.getSpec()));
    }

    List<Endpoint> pods() {
        return pods;
    }

    List<HasMetadata> objects() {
        return objects;
    }

    /** The ports of the Services that select a pod. */
    Stream<ServicePort> servicePorts(Endpoint pod) {
        return Golden.all(objects, Service.class)
                .stream()
                .filter(service -> pod.labels().entrySet().containsAll(service.getSpec().getSelector().entrySet()))
                .flatMap(service -> service.getSpec().getPorts().stream());
    }

    /** The ports of a pod that are open to anybody at all. */
    Set<Integer> openPorts(Endpoint pod) {
        var ports = new TreeSet<Integer>();
        policies(pod, "Ingress").stream()
                .flatMap(policy -> policy.getIngress().stream())
                .flatMap(rule -> rule.getPorts().stream())
                .forEach(port -> ports.add(port.getPort().getIntVal()));
        return ports;
    }

    boolean allows(Endpoint from, Endpoint to, int port) {
        var egress = policies(from, "Egress");
        var ingress = policies(to, "Ingress");
        return (egress.isEmpty() || egress.stream()
                .flatMap(policy -> policy.getEgress().stream())
                .anyMatch(rule -> has(rule.getPorts(), port) && has(rule.getTo(), to)))
                && (ingress.isEmpty() || ingress.stream()
                        .flatMap(policy -> policy.getIngress().stream())
                        .anyMatch(rule -> has(rule.getPorts(), port) && has(rule.getFrom(), from)));
    }

    boolean allowsRange(String cidr, Endpoint to, int port) {
        return policies(to, "Ingress").stream()
                .flatMap(policy -> policy.getIngress().stream())
                .filter(rule -> has(rule.getPorts(), port))
                .flatMap(rule -> rule.getFrom().stream())
                .anyMatch(peer -> peer.getIpBlock() != null && peer.getIpBlock().getCidr().equals(cidr));
    }

    private List<NetworkPolicySpec> policies(Endpoint pod, String type) {
        return Golden.all(objects, NetworkPolicy.class)
                .stream()
                .filter(policy -> policy.getMetadata().getNamespace().equals(pod.namespace()))
                .map(NetworkPolicy::getSpec)
                .filter(policy -> policy.getPolicyTypes().contains(type)
                        && matches(policy.getPodSelector(), pod.labels()))
                .toList();
    }

    private static boolean has(List<NetworkPolicyPort> ports, int port) {
        return ports.isEmpty() || ports.stream().anyMatch(one -> one.getPort().getIntVal() == port);
    }

    private static boolean has(List<NetworkPolicyPeer> peers, Endpoint pod) {
        return peers.isEmpty() || peers.stream()
                .filter(peer -> peer.getIpBlock() == null)
                .filter(peer -> peer.getNamespaceSelector() == null
                        ? pod.namespace().equals(Golden.SWARM.namespace())
                        : matches(peer.getNamespaceSelector(), Map.of("kubernetes.io/metadata.name", pod.namespace())))
                .anyMatch(peer -> peer.getPodSelector() == null || matches(peer.getPodSelector(), pod.labels()));
    }

    private static boolean matches(LabelSelector selector, Map<String, String> labels) {
        return labels.entrySet().containsAll(selector.getMatchLabels().entrySet()) && selector.getMatchExpressions()
                .stream()
                .allMatch(one -> one.getOperator().equals("In")
                        && one.getValues().contains(labels.getOrDefault(one.getKey(), "")));
    }
}
