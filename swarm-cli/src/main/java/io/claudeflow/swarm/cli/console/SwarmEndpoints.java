package io.claudeflow.swarm.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.decision.Decisions;
import io.claudeflow.swarm.cli.decision.Explanation;
import io.claudeflow.swarm.cli.graph.AgentGraph;
import io.claudeflow.swarm.client.connection.SwarmConnection;
import io.claudeflow.swarm.client.decision.Recount;
import io.claudeflow.swarm.client.http.PercentEncoding;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.service.Endpoints;
import io.claudeflow.swarm.jobs.models.UsageReport;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the console reads about the topology, decisions, the memory, the replicas and scaling, and the votes that it casts. */
record SwarmEndpoints(SwarmConnection swarm) {
    private static final String PAGE = "200";
    private static final int MAX_VALUE_LENGTH = 64 << 10;

    /** The ballots, their explanation and the recount exist once the decision is closed. */
    private record Decision(JsonNode decision, @Nullable JsonNode ballots, List<String> explanation,
            @Nullable Recount recount) {}

    /** @param certificateExpires null: the swarm uses no TLS, or no replica answers */
    private record Replicas(List<Replica> replicas, List<Volume> volumes, @Nullable Instant certificateExpires) {}

    private record Replica(String name, boolean ready, String node, int restarts) {}

    private record Volume(String name, String phase, String size) {}

    Map<String, Call.Endpoint> all() {
        var all = new HashMap<String, Call.Endpoint>();
        all.put("GET /api/topology", _ -> new AgentGraph(swarm.get("hivemind", "/v1/topology")).graph());
        all.put("GET /api/decisions", _ -> swarm.get("hivemind", Decisions.PATH));
        all.put("GET /api/decisions/{id}", call -> decision(Decisions.path(call.get("id"))));
        all.put("POST /api/decisions/{id}/ballots", this::vote);
        all.put("GET /api/findings", _ -> swarm.get("memory", "/v1/knowledge?limit=100"));
        all.put("GET /api/namespaces", _ -> namespaces());
        all.put("GET /api/entries", this::entries);
        all.put("GET /api/value", this::value);
        all.put("GET /api/replicas", _ -> replicas());
        all.put("GET /api/scaling", _ -> swarm.get("autoscaler", "/v1/decisions"));
        all.put("GET /api/usage",
                call -> UsageReport.of(swarm.get("hivemind", UsageReport.path(call.get("by"))), swarm.cluster(),
                        Instant.now()));
        return all;
    }

    private Decision decision(String path) throws InterruptedException {
        var decision = swarm.get("hivemind", path);
        if (!decision.path("state").asText().equals("Closed") || !decision.has("tally")) {
            return new Decision(decision, null, List.of(), null);
        }
        var ballots = swarm.get("hivemind", path + "/ballots");
        return new Decision(decision, ballots, Explanation.count(decision), Recount.of(ballots));
    }

    private Object vote(Call call) throws InterruptedException {
        try (var hivemind = swarm.asAgent(PercentEncoding.of(call.get("agent")))) {
            return hivemind.post(Decisions.path(call.get("id")) + "/ballots", call.body());
        }
    }

    /** The namespaces of the memory that SwarmMemories name. */
    private List<String> namespaces() {
        return objects(swarm.path("swarmmemories")).map(entry -> entry.text("spec.namespace"))
                .distinct()
                .sorted()
                .toList();
    }

    private Object entries(Call call) throws InterruptedException {
        return swarm.get("memory", "/v1/memory/" + PercentEncoding.of(call.get("namespace"))
                + KubeApi.query(call.get("prefix").isEmpty()
                        ? Map.of("limit", PAGE)
                        : Map.of("limit", PAGE, "prefix", call.get("prefix"))));
    }

    private Object value(Call call) throws InterruptedException {
        var key = call.get("namespace") + "/" + call.get("key");
        var value = swarm.on(() -> swarm.memory().get(key), "memory");
        return Map.of("text", new String(value, 0, Math.min(value.length, MAX_VALUE_LENGTH), StandardCharsets.UTF_8),
                "cut",
                value.length > MAX_VALUE_LENGTH);
    }

    private Replicas replicas() {
        var core = "api/v1/namespaces/" + swarm.namespace();
        var own = KubeApi
                .query(Map.of("labelSelector", Endpoints.CLUSTER_LABEL + "=" + swarm.name() + ",component=hivemind"));
        return new Replicas(
                objects(core + "/pods" + own)
                        .map(pod -> new Replica(pod.name(), pod.holds("Ready"), pod.text("spec.nodeName"),
                                pod.ownContainer("status.containerStatuses").number("restartCount", 0)))
                        .toList(),
                objects(core + "/persistentvolumeclaims" + own)
                        .map(claim -> new Volume(claim.name(), claim.text("status.phase"),
                                claim.text("status.capacity.storage")))
                        .toList(),
                certificateExpires());
    }

    private @Nullable Instant certificateExpires() {
        try {
            return swarm.client("hivemind").certificateExpires().orElse(null);
        } catch (SwarmException e) {
            // The replicas are shown all the same: they say why nobody answers.
            return null;
        }
    }

    private Stream<KubeObject> objects(String path) {
        return swarm.api().list(path).stream();
    }
}
