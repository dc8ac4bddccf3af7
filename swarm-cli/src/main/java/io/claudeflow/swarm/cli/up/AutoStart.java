package io.claudeflow.swarm.cli.up;

import io.claudeflow.swarm.cli.adapter.kube.Applier;
import io.claudeflow.swarm.cli.adapter.kube.KubeApi;
import io.claudeflow.swarm.cli.adapter.kube.KubeObject;
import io.claudeflow.swarm.cli.adapter.yaml.ManifestReader;
import io.claudeflow.swarm.cli.local.Clients;
import io.claudeflow.swarm.cli.local.DataDirectory;
import io.claudeflow.swarm.cli.local.KubeTarget;
import io.claudeflow.swarm.cli.local.RunRecord;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.process.ExitCode;
import io.claudeflow.swarm.cli.terminal.Questions;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.cli.up.live.Board;
import io.claudeflow.swarm.cli.up.live.LiveDisplay;
import io.claudeflow.swarm.cli.up.live.Readiness;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.local.LocalClusterConfig.ApiServerKind;
import io.claudeflow.swarm.local.kubelet.Isolation;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** Starts a local swarm in the background for a job. Such a swarm stops when it is idle. */
public record AutoStart(CommandContext context, DataDirectory data) {
    private static final String IDLE_VARIABLE = "SWARM_IDLE_TIMEOUT";
    private static final String MAIN_CLASS = "io.claudeflow.swarm.cli.Main";
    private static final Duration READY_WITHIN = Duration.ofMinutes(5);
    private static final String DEFAULT_CLUSTER = """
            apiVersion: swarm.claudeflow.io/v1alpha1
            kind: SwarmCluster
            metadata: {name: small, labels: {swarm.claudeflow.io/fallback: "true"}}
            spec:
              topology: mesh
              replicas: 3
              sandbox: true
              hiveMind: {replicas: 1}
              memory: {replication: 1, persistence: true}
              neural: {enabled: false}
            """;

    /** Returns once the API server answers and has a SwarmCluster. Its pods may still be starting. */
    public void ensureRunning() throws InterruptedException {
        try {
            start(false);
        } catch (SwarmException e) {
            if (!e.code().equals(ExitCode.HAS_OPEN_WORK)) {
                throw e;
            }
            // The lock is free during the question, so that no script waits for the answer.
            if (!new Questions(context.terminal())
                    .confirm("swarm: " + e.getMessage() + ". Start it, and resume them?")) {
                throw new SwarmException(ErrorCode.UNAVAILABLE,
                        e.getMessage()
                                + "; choose another swarm with --swarm NAME, or resume them with: swarm up --detach",
                        e);
            }
            start(true);
        }
    }

    private void start(boolean resume) throws InterruptedException {
        DataFolder.make(data);
        try (var _ = StartLock.acquire(data, context.terminal())) {
            if (RunRecord.running(data.runRecord()).isEmpty()) {
                launch(resume);
            }
            new Clients(data).join();
            try (var api = KubeApi.open(KubeTarget.local(data))) {
                if (new OpenWork(api).clusters().isEmpty()) {
                    var _ = new Applier(api).apply(
                            ManifestReader.parse("the default swarm", DEFAULT_CLUSTER).getFirst(), api.namespace(),
                            false);
                }
            }
        } catch (IOException e) {
            throw DataFolder.unwritable(data, e);
        }
    }

    private void launch(boolean resume) throws IOException, InterruptedException {
        var idle = idleTimeout();
        if (Files.exists(data.path().resolve("kube-apiserver"))) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, "the swarm in " + data.path()
                    + " has its state in etcd; start it with: swarm up --detach --api-server kube-apiserver");
        }
        context.terminal()
                .say("Starting the local swarm. It stops after " + Durations.format(idle) + " without work, or with: "
                        + context.command() + " down" + data.option());
        // The swarm serves later jobs too, so it must not depend on the folder of this one.
        var workspace = Files.createDirectories(data.path().resolve("workspace"));
        var request = new UpRequest(List.of(), data, Isolation.THREAD, ApiServerKind.EMBEDDED, null, false, idle,
                resume);
        new Detached(new CommandContext(context.terminal(), context.variables(), workspace), request, MAIN_CLASS)
                .serve();
    }

    private Duration idleTimeout() {
        var text = Objects.requireNonNullElse(context.variable(IDLE_VARIABLE), "30m");
        if (!text.matches("[1-9]\\d{0,4}[smh]")) {
            throw new SwarmException(ErrorCode.INVALID,
                    IDLE_VARIABLE + " is '" + text + "'; set it to a time such as 90s, 30m or 8h");
        }
        return Durations.parse(text);
    }

    /** Blocks until that cluster is ready, unless the swarm has been running for longer than a start may take. */
    public void awaitReady(KubeApi api, KubeObject cluster) throws InterruptedException {
        var run = RunRecord.running(data.runRecord())
                .filter(found -> found.started().plus(READY_WITHIN).isAfter(Instant.now()));
        if (run.isEmpty() || !new Clients(data).tracked()) {
            return;
        }
        var board = new Board(new Readiness(run.get().terms()), run.get().started());
        var wanted = List.of(cluster.namespace() + "/" + cluster.name());
        var nowhere = new PrintStream(OutputStream.nullOutputStream());
        if (!new LiveDisplay(api, new Terminal(nowhere, nowhere, false, false, 24, 80), board, System.nanoTime())
                .until(wanted, READY_WITHIN)) {
            throw new SwarmException(ErrorCode.INDETERMINATE,
                    "the swarm is not ready: " + String.join("; ", board.unready(wanted)) + "; see: swarm status");
        }
    }
}
