package io.claudeflow.swarm.localswarm.up;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.kube.Applier;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.client.yaml.Documents;
import io.claudeflow.swarm.client.yaml.ManifestReader;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.process.ProcessRecord;
import io.claudeflow.swarm.kit.process.SearchPath;
import io.claudeflow.swarm.local.process.ProcessGroup;
import io.claudeflow.swarm.operator.cluster.adapter.monitoring.BundledMonitoring;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@code prometheus} from the PATH for a local swarm. It has the configuration of the bundled Prometheus of a cluster, and gets its
 * rules from the same ConfigMap.
 */
public final class LocalPrometheus implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LocalPrometheus.class);
    private static final String MANIFESTS = "/META-INF/swarm/monitoring/stack.yaml";
    private static final Duration START = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofSeconds(2);
    private static final Duration STOP = Duration.ofSeconds(5);

    private final KubeApi api;
    private final Path folder;
    private final ProcessGroup process;
    private final Thread updater = Thread.ofVirtual().name("prometheus files").unstarted(this::update);

    private LocalPrometheus(KubeApi api, Path folder, ProcessGroup process) {
        this.api = api;
        this.folder = folder;
        this.process = process;
    }

    /** Throws Invalid if there is no such program. */
    static Path program(Caller caller) {
        return path(caller).find("prometheus")
                .orElseThrow(() -> new SwarmException(ErrorCode.INVALID, "--monitoring needs prometheus on the PATH:"
                        + " install it, for example with 'apt install prometheus' or 'brew install prometheus'"));
    }

    private static SearchPath path(Caller caller) {
        return SearchPath.parse(Objects.requireNonNullElse(caller.variable("PATH"), ""));
    }

    private static Path folder(DataDirectory data) {
        return data.path().resolve("prometheus");
    }

    /** The URL of the Prometheus of a running swarm; empty: it has none. */
    public static Optional<String> url(DataDirectory data) {
        try {
            return Optional.of(Files.readString(folder(data).resolve("url")).strip());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Removes what an earlier run with a Prometheus has left, except its samples. */
    static void remove(KubeApi api, DataDirectory data) {
        if (url(data).isEmpty()) {
            return;
        }
        try {
            ProcessRecord.endLeftover(folder(data).resolve("pid"));
            Files.delete(folder(data).resolve("url"));
            var _ = api.send("DELETE", PrometheusFiles.RULES, null, JsonNodeFactory.instance.objectNode());
        } catch (IOException | SwarmException e) {
            LOG.atWarn().setCause(e).log("the remains of an earlier Prometheus were not removed");
        }
    }

    /** Blocks until Prometheus answers. */
    static LocalPrometheus start(Caller caller, DataDirectory data, KubeApi api) throws InterruptedException {
        var folder = folder(data);
        var log = data.log().resolveSibling("prometheus.log");
        try {
            ProcessRecord.endLeftover(folder.resolve("pid"));
            Files.createDirectories(folder.resolve("rules"));
            Files.deleteIfExists(log);
            install(api, data);
            var address = "127.0.0.1:" + freePort();
            Files.writeString(folder.resolve("url"), "http://" + address + "\n");
            var command = List.of(program(caller).toString(), "--config.file=prometheus.yml",
                    "--storage.tsdb.path=data", "--storage.tsdb.retention.time=2d", "--web.listen-address=" + address);
            var prometheus = new LocalPrometheus(api, folder, ProcessGroup
                    .start(new ProcessGroup.Spec(command, Map.of(), folder, log), path(caller),
                            folder.resolve("pid")));
            // A signal may come before the swarm has started and stops its parts itself.
            Runtime.getRuntime().addShutdownHook(new Thread(prometheus.process::terminate, "stop prometheus"));
            prometheus.awaitReady("http://" + address, log);
            return prometheus;
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, "Prometheus cannot be set up in " + folder + ": " + e, e);
        }
    }

    private static void install(KubeApi api, DataDirectory data) throws IOException {
        try (var in = Objects.requireNonNull(LocalPrometheus.class.getResourceAsStream(MANIFESTS), MANIFESTS)) {
            var applier = new Applier(api);
            var namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: " + BundledMonitoring.NAMESPACE + "}}";
            var text = namespace + "\n---\n" + new String(in.readAllBytes(), StandardCharsets.UTF_8);
            for (var manifest : ManifestReader.parse(MANIFESTS, text)) {
                var config = manifest.json().path("data").path("prometheus.yml");
                var name = manifest.json().path("metadata").path("name").asText();
                if (config.isTextual()) {
                    Files.writeString(folder(data).resolve("prometheus.yml"), forOneMachine(config.asText()));
                } else if (manifest.kind().equals("Namespace") || name.equals(BundledMonitoring.RULES)) {
                    var _ = applier.apply(manifest, BundledMonitoring.NAMESPACE, false);
                }
            }
        }
    }

    /** Debian's Prometheus cannot discover pods, so it gets them in a file. People wait for their graphs, so it scrapes more often. */
    private static String forOneMachine(String text) {
        var config = ManifestReader.document("prometheus.yml", text);
        config.withObject("/global").put("scrape_interval", "5s").put("evaluation_interval", "5s");
        var scrape = config.withObject("/scrape_configs/0");
        scrape.remove("kubernetes_sd_configs");
        scrape.putArray("file_sd_configs").addObject().putArray("files").add(PrometheusFiles.TARGETS);
        return Documents.yaml(config);
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private void awaitReady(String url, Path log) throws InterruptedException {
        long end = System.nanoTime() + START.toNanos();
        while (!answers(url + "/-/ready")) {
            if (process.await(Duration.ofMillis(100)) || System.nanoTime() > end) {
                close();
                throw new SwarmException(ErrorCode.UNAVAILABLE, "Prometheus has not started; see " + log);
            }
        }
        updater.start();
    }

    private static boolean answers(String url) {
        try {
            var connection = URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
            connection.setReadTimeout((int) STOP.toMillis());
            connection.getInputStream().close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private void update() {
        var files = new PrometheusFiles(api, folder);
        while (!Thread.currentThread().isInterrupted() && process.alive()) {
            try {
                files.updateTargets();
                if (files.updateRules()) {
                    // Prometheus 2 reads its rules again only at this signal, or through an API that any web page could call.
                    new ProcessBuilder("/bin/sh", "-c", "kill -HUP " + process.pid()).start();
                }
            } catch (IOException | SwarmException e) {
                LOG.atDebug().setCause(e).log("the files of Prometheus were not updated, trying again");
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    @Override
    public void close() {
        updater.interrupt();
        process.terminate();
        if (!process.await(STOP)) {
            process.kill();
        }
    }
}
