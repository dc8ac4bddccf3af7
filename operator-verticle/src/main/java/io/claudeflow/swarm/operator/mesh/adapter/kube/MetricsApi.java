package io.claudeflow.swarm.operator.mesh.adapter.kube;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads metrics.k8s.io. It does not use fabric8's model, which takes a window of {@code 17.987s} for 987 s. */
final class MetricsApi {
    private static final String PATH = "/apis/metrics.k8s.io/v1beta1";
    private static final Pattern DURATION_PART = Pattern.compile("([0-9.]+)(h|ms|m|s)");
    private static final Map<String, Integer> MILLIS = Map.of("h", 3_600_000, "m", 60_000, "s", 1_000, "ms", 1);
    private static final long PROBE_EVERY = Duration.ofMinutes(1).toNanos();

    private static final int FIRST_ANSWER_SECONDS = 3;

    private final KubernetesClient client;
    private final SwarmId swarm;
    private volatile boolean served;
    private @Nullable CompletableFuture<Void> probe;
    private long probed;

    /**
     * What the agent's own container has used, without injected sidecars.
     *
     * @param since the start of the measurement
     */
    record Measurement(Instant since, Map<String, Quantity> usage) {}

    MetricsApi(KubernetesClient client, SwarmId swarm) {
        this.client = client;
        this.swarm = swarm;
    }

    /**
     * Whether the cluster had a metrics server when it last answered. Asks in the background, because the server may hang, and waits only
     * for the first answer. One thread.
     */
    boolean served() {
        boolean first = probe == null;
        if (probe == null || probe.isDone() && System.nanoTime() - probed > PROBE_EVERY) {
            probed = System.nanoTime();
            probe = CompletableFuture.runAsync(() -> served = client.raw(PATH) != null, Thread::startVirtualThread);
        }
        if (first) {
            probe.copy()
                    .completeOnTimeout(null, FIRST_ANSWER_SECONDS, TimeUnit.SECONDS)
                    .exceptionally(_ -> null)
                    .join();
        }
        return served;
    }

    /** The measurements of the swarm's agents, by name. Blocks, and throws KubernetesClientException. */
    Map<String, Measurement> agents() {
        var selector = Labels.selector(swarm.cluster(), Labels.AGENT)
                .entrySet()
                .stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .collect(Collectors.joining(","));
        var list = client.raw(PATH + "/namespaces/" + swarm.namespace() + "/pods?labelSelector="
                + URLEncoder.encode(selector, StandardCharsets.UTF_8));
        return list == null ? Map.of() : parse(list);
    }

    static Map<String, Measurement> parse(String list) {
        var byPod = new HashMap<String, Measurement>();
        for (var pod : KubernetesClients.JSON.unmarshal(list, JsonNode.class).path("items")) {
            for (var container : pod.path("containers")) {
                if (container.path("name").asText().equals(Labels.AGENT)) {
                    var usage = new HashMap<String, Quantity>();
                    container.path("usage")
                            .forEachEntry((resource, amount) -> usage.put(resource, new Quantity(amount.asText())));
                    byPod.put(pod.at("/metadata/name").asText(), new Measurement(
                            Instant.parse(pod.path("timestamp").asText())
                                    .minusMillis(millis(pod.path("window").asText())),
                            usage));
                }
            }
        }
        return byPod;
    }

    /** Reads a duration as Go writes it, such as {@code 1m2.5s}. */
    private static long millis(String duration) {
        return Math.round(DURATION_PART.matcher(duration)
                .results()
                .mapToDouble(part -> Double.parseDouble(part.group(1)) * MILLIS.getOrDefault(part.group(2), 0))
                .sum());
    }
}
