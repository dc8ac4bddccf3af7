package io.claudeflow.swarm.client.service;

import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Finds the addresses of a SwarmCluster's services, as seen from this machine. */
public record Endpoints(KubeApi api) {
    public static final String CLUSTER_LABEL = "swarm.claudeflow.io/cluster";
    private static final String LOOPBACK = "127.";
    private static final String IN_THE_CLUSTER = ".svc";

    /** Route to a service: directly to its URL, or by port forwarding through the API server if only pods can resolve its name. */
    public Route route(KubeObject cluster, String service) {
        return route(cluster, service, "");
    }

    /** The same, but on a local swarm the hive-mind's leader is preferred: a follower has an event only after the next heartbeat. */
    public Route routeToLeader(KubeObject cluster, String service) {
        return route(cluster, service, cluster.text("status.mesh.leader"));
    }

    /** The same, to that pod if it is ready. */
    public Route route(KubeObject cluster, String service, String preferredPod) {
        var url = URI.create(url(cluster, service, preferredPod));
        var host = url.getHost();
        if (!host.endsWith(IN_THE_CLUSTER)) {
            return Route.to(url.toString());
        }
        // A replica of the hive-mind that is cut off from the others is ready too, but cannot serve.
        var forward = api.forward(cluster.namespace(), host.substring(0, host.indexOf('.')), url.getPort(),
                preferredPod.isEmpty() ? cluster.text("status.mesh.leader") : preferredPod);
        return new Route(url.getScheme() + "://localhost:" + forward.port(), authorities(cluster), forward);
    }

    /** CA certificates of the swarm's pods, in PEM; empty: they use no TLS. */
    private String authorities(KubeObject cluster) {
        var name = KubeApi.query(Map.of("fieldSelector", "metadata.name=" + cluster.name() + "-authorities"));
        return api.get("api/v1/namespaces/" + cluster.namespace() + "/configmaps" + name)
                .path("items")
                .path(0)
                .path("data")
                .path("ca.crt")
                .asText();
    }

    /**
     * URL of a service. The cluster's status has its address, {@code <cluster>-<component>.<namespace>.svc:<port>}. Pods of a local swarm
     * have loopback addresses, and this machine's resolver does not know Services, so there it is the address of a ready pod. A complete
     * URL in the status was configured and is used as it is.
     */
    public String url(KubeObject cluster, String service) {
        return url(cluster, service, "");
    }

    private String url(KubeObject cluster, String service, String preferredPod) {
        var endpoints = cluster.map("status.endpoints");
        var address = endpoints.get(service);
        if (address == null) {
            throw new SwarmException(ErrorCode.NOT_FOUND,
                    "SwarmCluster " + cluster.name() + " has no endpoint '" + service
                            + "'" + (endpoints.isEmpty()
                                    ? " yet; try again when it has a status"
                                    : "; it has " + String.join(", ", endpoints.keySet())));
        }
        if (address.contains("://")) {
            return address;
        }
        var component = address.substring(cluster.name().length() + 1, address.indexOf('.'));
        var here = pods(cluster, component).stream()
                .filter(pod -> pod.text("status.podIP").startsWith(LOOPBACK))
                .toList();
        if (here.isEmpty()) {
            return "http://" + address;
        }
        return here.stream()
                .filter(pod -> pod.holds("Ready"))
                .sorted(Comparator.comparing((KubeObject pod) -> pod.text("metadata.deletionTimestamp"))
                        .thenComparing(pod -> !pod.name().equals(preferredPod)))
                .findFirst()
                .map(pod -> "http://" + pod.text("status.podIP") + address.substring(address.lastIndexOf(':')))
                .orElseThrow(() -> new SwarmException(ErrorCode.UNAVAILABLE,
                        "no " + component + " of SwarmCluster " + cluster.name() + " is ready; see: swarm status"));
    }

    /** The ready pods of a service, a leader first. Empty if there are none, or if the service has a configured URL. */
    public List<KubeObject> readyPods(KubeObject cluster, String service) {
        var own = Pattern.compile("(?:https://)?" + Pattern.quote(cluster.name()) + "-([a-z-]+)\\.[^.]+\\.svc:\\d+")
                .matcher(cluster.map("status.endpoints").getOrDefault(service, ""));
        if (!own.matches()) {
            return List.of();
        }
        return pods(cluster, own.group(1)).stream()
                .filter(pod -> pod.holds("Ready") && pod.text("metadata.deletionTimestamp").isEmpty())
                .sorted(Comparator.comparing(pod -> !pod.name().equals(cluster.text("status.mesh.leader"))))
                .toList();
    }

    private List<KubeObject> pods(KubeObject cluster, String component) {
        return api.pods(cluster.namespace(), "component=" + component + "," + CLUSTER_LABEL + "=" + cluster.name());
    }
}
