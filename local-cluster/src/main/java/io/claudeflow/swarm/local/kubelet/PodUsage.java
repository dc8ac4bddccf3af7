package io.claudeflow.swarm.local.kubelet;

import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.process.ProcessRecord;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Measures pods for metrics.k8s.io, when asked: the processes that have a pod's folder in their environment, so also those of scripts. A
 * container that is a thread of this JVM adds nothing itself. Linux only. Blocks for a second.
 */
record PodUsage(KubernetesClient client, Path podFolder) {
    private static final Path PROC = Path.of("/proc");
    static final Duration WINDOW = Duration.ofSeconds(1);
    private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s+([0-9]+)");
    /** Linux counts in hundredths of a second. */
    static final int TICK_MILLIS = 10;

    private record Used(long ticks, long kibibytes) {
        static final Used NOTHING = new Used(0, 0);

        Used plus(Used other) {
            return new Used(ticks + other.ticks, kibibytes + other.kibibytes);
        }
    }

    /**
     * A PodMetricsList, or the PodMetrics of one pod; empty if that does not run.
     *
     * @param namespace empty: all
     * @param name empty: all
     */
    Optional<JsonObject> read(String namespace, String name, String selector) throws IOException, InterruptedException {
        var scope = namespace.isEmpty() ? client.pods().inAnyNamespace() : client.pods().inNamespace(namespace);
        var pods = scope.withLabelSelector(selector).list().getItems();
        var recorded = recorded();
        var before = byFolder(recorded);
        Thread.sleep(WINDOW);
        var after = byFolder(recorded);
        var items = pods.stream()
                .filter(pod -> "Running".equals(pod.getStatus().getPhase())
                        && (name.isEmpty() || name.equals(pod.getMetadata().getName())))
                .map(pod -> {
                    var folder = PodName.of(pod).folder();
                    return metrics(pod, before.getOrDefault(folder, Used.NOTHING),
                            after.getOrDefault(folder, Used.NOTHING));
                })
                .toList();
        return name.isEmpty() ? Optional.of(object("PodMetricsList").put("items", items)) : items.stream().findFirst();
    }

    private static JsonObject metrics(Pod pod, Used before, Used after) {
        var usage = Map.of("cpu", Math.max(0, after.ticks() - before.ticks()) * TICK_MILLIS + "m", "memory",
                after.kibibytes() + "Ki");
        return object("PodMetrics")
                .put("metadata",
                        Map.of("name", pod.getMetadata().getName(), "namespace", pod.getMetadata().getNamespace()))
                .put("timestamp", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())
                .put("window", Durations.format(WINDOW))
                .put("containers",
                        List.of(Map.of("name", pod.getSpec().getContainers().getFirst().getName(), "usage", usage)));
    }

    static JsonObject object(String kind) {
        return JsonObject.of("apiVersion", "metrics.k8s.io/v1beta1", "kind", kind);
    }

    /** The folders of the processes that the kubelet has started itself. Redis overwrites its environment with its title. */
    private Map<Path, String> recorded() throws IOException {
        var folders = new HashMap<Path, String>();
        try (var files = Files.walk(podFolder, 4)) {
            files.filter(file -> file.endsWith(ProcessRuntime.RECORD))
                    .forEach(file -> ProcessRecord.read(file)
                            .flatMap(ProcessRecord::live)
                            .ifPresent(process -> folders.put(PROC.resolve(String.valueOf(process.pid())),
                                    podFolder.relativize(file).getName(0).toString())));
        } catch (UncheckedIOException e) {
            // A pod was deleted meanwhile.
        }
        return folders;
    }

    private Map<String, Used> byFolder(Map<Path, String> recorded) throws IOException {
        var marker = Pattern.compile(Pattern.quote(Environment.MOUNT_ROOT + "=" + podFolder + "/") + "([^/]+)/");
        var used = new HashMap<String, Used>();
        try (var processes = Files.newDirectoryStream(PROC, "[0-9]*")) {
            for (var process : processes) {
                try {
                    var pod = marker.matcher(text(process, "environ"));
                    var folder = pod.find() ? pod.group(1) : recorded.get(process);
                    if (folder != null) {
                        used.merge(folder, used(process), Used::plus);
                    }
                } catch (IOException e) {
                    // It has ended, or belongs to another user.
                }
            }
        }
        return used;
    }

    /** With the time of the children that it has waited for: utime, stime, cutime and cstime of proc(5). */
    private static Used used(Path process) throws IOException {
        var stat = text(process, "stat");
        var resident = RESIDENT.matcher(text(process, "status"));
        return new Used(
                Stream.of(stat.substring(stat.lastIndexOf(')') + 1).split(" ", -1))
                        .skip(12)
                        .limit(4)
                        .mapToLong(Long::parseLong)
                        .sum(),
                resident.find() ? Long.parseLong(resident.group(1)) : 0);
    }

    private static String text(Path process, String file) throws IOException {
        return new String(Files.readAllBytes(process.resolve(file)), StandardCharsets.UTF_8);
    }
}
