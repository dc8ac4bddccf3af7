package io.claudeflow.swarm.localswarm.board;

import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.kube.KubeObject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Present state of a swarm's clusters, pods and agents, for display while it starts. Thread-safe. */
public final class Board {
    private static final String AGENT = "agent";
    private static final int MAX_NAMED = 8;

    private final Readiness readiness;
    private final Instant begin;
    private final Map<String, KubeObject> clusters = new TreeMap<>();
    private final Map<String, KubeObject> pods = new TreeMap<>();
    private final Map<String, KubeObject> agents = new TreeMap<>();

    /** @param begin of this start: objects that have not changed since still have the status of the previous run */
    public Board(Readiness readiness, Instant begin) {
        this.readiness = readiness;
        this.begin = begin;
    }

    /** Kinds of objects on the board. */
    enum Part {
        CLUSTER("apis/swarm.claudeflow.io/v1alpha1/swarmclusters"),
        POD("api/v1/pods"),
        AGENT("apis/swarm.claudeflow.io/v1alpha1/swarmagents");

        private final String path;

        Part(String path) {
            this.path = path;
        }

        /** Path of the collection. */
        String path() {
            return path;
        }
    }

    synchronized void replace(Part part, Collection<KubeObject> objects) {
        of(part).clear();
        objects.forEach(object -> put(part, object));
    }

    synchronized void put(Part part, KubeObject object) {
        of(part).put(object.qualifiedName(), object);
    }

    synchronized void remove(Part part, KubeObject object) {
        of(part).remove(object.qualifiedName());
    }

    private Map<String, KubeObject> of(Part part) {
        return switch (part) {
            case CLUSTER -> clusters;
            case POD -> pods;
            case AGENT -> agents;
        };
    }

    /** Rows in reading order: clusters, pods of the operators and other services, agents. */
    public synchronized List<BoardRow> rows() {
        var rows = new ArrayList<BoardRow>();
        clusters.values().forEach(cluster -> rows.add(BoardRow.cluster(cluster, readiness)));
        pods.values()
                .stream()
                .filter(pod -> !AGENT.equals(pod.map("metadata.labels").get("component")))
                .forEach(pod -> rows.add(BoardRow.pod(pod, begin)));
        agents.values().forEach(agent -> rows.add(BoardRow.agent(agent, begin)));
        return rows;
    }

    /** Whether all these clusters ({@code namespace/name}) exist and are ready; if the list is empty, whether an operator is ready. */
    public synchronized boolean ready(Collection<String> wanted) {
        if (wanted.isEmpty()) {
            return pods.values().stream().anyMatch(pod -> pod.namespace().equals("swarm-system") && pod.holds("Ready"));
        }
        return wanted.stream().allMatch(name -> clusters.containsKey(name) && ready(clusters.get(name)));
    }

    /** Whether the ledgers and the memories of these clusters serve. It needs no operator, because it reads no status that one writes. */
    public synchronized boolean readable(Collection<String> wanted) {
        return wanted.stream()
                .map(clusters::get)
                .allMatch(cluster -> cluster != null && serves(cluster, "hivemind")
                        && (!cluster.map("status.endpoints").containsKey("memory")
                                || serves(cluster, "memory") && serves(cluster, "memory-gateway")));
    }

    /** The conditions of services may still be those of the previous run; a pod that has become ready in this one serves. */
    private boolean ready(KubeObject cluster) {
        return readiness.ready(cluster) && missingServices(cluster).isEmpty();
    }

    private List<String> missingServices(KubeObject cluster) {
        return Stream.of("memory-gateway", "model-gateway", "neural", "autoscaler").filter(service -> switch (service) {
            case "memory-gateway" -> cluster.holds("MemoryReady");
            case "model-gateway" -> cluster.condition("LlmReady").isPresent();
            // A service that only recognises text has no condition. The agents wait for it when they need it.
            case "neural" -> cluster.condition("NeuralReady").isPresent() && awaited(cluster, service);
            default -> awaited(cluster, service);
        }).filter(service -> !serves(cluster, service)).toList();
    }

    /** The status that an earlier release has left names no endpoint for a service that it did not have. */
    private static boolean awaited(KubeObject cluster, String service) {
        return cluster.map("status.endpoints").containsKey(service)
                || cluster.condition(service.equals("neural") ? "NeuralReady" : "AutoscalingReady")
                        .filter(condition -> condition.reason().equals("NotAvailable"))
                        .isPresent();
    }

    private boolean serves(KubeObject cluster, String component) {
        var labels = Map.of("swarm.claudeflow.io/cluster", cluster.name(), "component", component);
        return pods.values()
                .stream()
                .filter(pod -> pod.namespace().equals(cluster.namespace()))
                .filter(pod -> pod.map("metadata.labels").entrySet().containsAll(labels.entrySet()))
                .anyMatch(pod -> pod.holds("Ready") && startedInThisRun(pod));
    }

    private boolean startedInThisRun(KubeObject pod) {
        var started = pod.ownContainer("status.containerStatuses").json().at("/state/running/startedAt");
        return started.isTextual() && !Instant.parse(started.asText()).isBefore(begin.truncatedTo(ChronoUnit.SECONDS));
    }

    /** What {@link #ready(Collection)} still waits for, and then the pods and agents that are not ready. */
    public synchronized List<String> unready(Collection<String> wanted) {
        var awaited = new ArrayList<String>();
        if (wanted.isEmpty()) {
            awaited.add("no pod of the operator is ready");
        }
        wanted.forEach(name -> lacking(clusters.get(name)).forEach(what -> awaited.add(name + ": " + what)));
        var parts = Stream.concat(pods.values().stream().flatMap(this::unreadyPod),
                agents.values()
                        .stream()
                        .map(agent -> BoardRow.agent(agent, begin))
                        .filter(row -> !row.state().equals("Connected"))
                        .map(BoardRow::phrase))
                .toList();
        parts.stream().limit(MAX_NAMED).forEach(awaited::add);
        if (parts.size() > MAX_NAMED) {
            awaited.add("and " + (parts.size() - MAX_NAMED) + " more");
        }
        return awaited;
    }

    private List<String> lacking(@Nullable KubeObject cluster) {
        if (cluster == null) {
            return List.of("not there yet");
        }
        return readiness.ready(cluster)
                ? missingServices(cluster).stream().map(service -> "no pod of " + service + " is ready").toList()
                : readiness.lacking(cluster);
    }

    private Stream<String> unreadyPod(KubeObject pod) {
        var row = BoardRow.pod(pod, begin);
        int restarts = pod.ownContainer("status.containerStatuses").number("restartCount", 0);
        return List.of("Ready", "Succeeded").contains(row.state())
                ? Stream.empty()
                : Stream.of(row.phrase() + (restarts == 0 ? "" : ", after " + Phrases.counted(restarts, "restart")));
    }

    /** Number of connected agents in all clusters. */
    public synchronized long connected() {
        return clusters.values().stream().mapToInt(cluster -> cluster.number("status.agents.connected", 0)).sum();
    }
}
