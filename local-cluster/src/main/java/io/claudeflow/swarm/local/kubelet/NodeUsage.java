package io.claudeflow.swarm.local.kubelet;

import io.claudeflow.swarm.kit.config.Durations;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Measures the whole machine for metrics.k8s.io, when asked. Linux only. Blocks for a second. */
record NodeUsage(KubernetesClient client) {
    /** The columns user, nice, system, irq and softirq in the first line of /proc/stat. */
    private static final int[] BUSY = {1, 2, 3, 6, 7};

    /**
     * A NodeMetricsList, or the NodeMetrics of one node; empty if there is no such node.
     *
     * @param name empty: all
     */
    Optional<JsonObject> read(String name, String selector) throws IOException, InterruptedException {
        long before = busyTicks();
        Thread.sleep(PodUsage.WINDOW);
        var memory = Files.readString(Path.of("/proc/meminfo"));
        var usage = Map.of("cpu", (busyTicks() - before) * PodUsage.TICK_MILLIS + "m", "memory",
                kibibytes(memory, "MemTotal") - kibibytes(memory, "MemAvailable") + "Ki");
        var items = client.nodes()
                .withLabelSelector(selector)
                .list()
                .getItems()
                .stream()
                .map(node -> node.getMetadata().getName())
                .filter(node -> name.isEmpty() || name.equals(node))
                .map(node -> PodUsage.object("NodeMetrics")
                        .put("metadata", Map.of("name", node))
                        .put("timestamp", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())
                        .put("window", Durations.format(PodUsage.WINDOW))
                        .put("usage", usage))
                .toList();
        return name.isEmpty()
                ? Optional.of(PodUsage.object("NodeMetricsList").put("items", items))
                : items.stream().findFirst();
    }

    private static long busyTicks() throws IOException {
        var columns = Files.readAllLines(Path.of("/proc/stat")).getFirst().split(" +", -1);
        return IntStream.of(BUSY).mapToLong(column -> Long.parseLong(columns[column])).sum();
    }

    private static long kibibytes(String memory, String field) throws IOException {
        var line = Pattern.compile(field + ":\\s+([0-9]+)").matcher(memory);
        if (!line.find()) {
            throw new IOException("/proc/meminfo has no " + field);
        }
        return Long.parseLong(line.group(1));
    }
}
