package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.ProcessEnd;
import io.claudeflow.swarm.client.kube.Applier;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.selection.Clients;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.client.selection.KubeTarget;
import io.claudeflow.swarm.client.selection.Lifetime;
import io.claudeflow.swarm.client.selection.Processes;
import io.claudeflow.swarm.client.selection.RunRecord;
import io.claudeflow.swarm.client.yaml.ManifestReader;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.local.LocalClusterConfig.ApiServerKind;
import io.claudeflow.swarm.local.kubelet.Isolation;
import io.claudeflow.swarm.localswarm.board.Board;
import io.claudeflow.swarm.localswarm.board.BoardWatch;
import io.claudeflow.swarm.localswarm.board.Readiness;
import io.claudeflow.swarm.mesh.neural.NeuralVariables;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;

/** Starts a local swarm in the background for a command. Such a swarm stops when it is idle, or in CI with its last command. */
public record AutoStart(Caller caller, DataDirectory data) {
    private static final String IDLE_VARIABLE = "SWARM_IDLE_TIMEOUT";
    private static final Duration READY_WITHIN = Duration.ofMinutes(5);
    private static final Duration AWAKE_WITHIN = Duration.ofMinutes(1);
    private static final String DEFAULT_CLUSTER = """
            apiVersion: swarm.claudeflow.io/v1alpha1
            kind: SwarmCluster
            metadata: {name: small, labels: {swarm.claudeflow.io/fallback: "true"}}
            spec:
              topology: mesh
              replicas: 3
              hiveMind: {replicas: 1}
              memory: {replication: 1, persistence: true}
              neural: {enabled: false, textRecognition: true}
            """;

    /** Returns once the API server answers and has a SwarmCluster. Its pods may still be starting. */
    public void ensureRunning() throws InterruptedException {
        startWhole();
        try (var _ = StartLock.acquire(data, caller.listener()); var api = KubeApi.open(KubeTarget.local(data))) {
            if (new OpenWork(api).clusters().isEmpty()) {
                var _ = new Applier(api).apply(ManifestReader.parse("the default swarm", DEFAULT_CLUSTER).getFirst(),
                        api.namespace(), false);
            }
        } catch (IOException e) {
            throw DataFolder.unwritable(data, e);
        }
    }

    /**
     * Starts a swarm again that has stopped by itself, and waits for its pods. Any other swarm is left as it is.
     *
     * @param onlyReads whether the ledger and the memory are enough. Stored work is then left at rest without a question.
     */
    public void wake(boolean onlyReads) throws InterruptedException {
        if (Lifetime.of(data) == Lifetime.UNTIL_DOWN) {
            return;
        }
        var before = RunRecord.running(data.runRecord());
        if (onlyReads) {
            startForReading();
        } else {
            startWhole();
        }
        var lifetime = Lifetime.of(data);
        var run = RunRecord.running(data.runRecord());
        if (run.isEmpty()
                || run.equals(before) && !(lifetime.endsWithCommands() && isStarting(run.get(), AWAKE_WITHIN))) {
            return;
        }
        try (var api = KubeApi.open(KubeTarget.local(data))) {
            var board = new Board(new Readiness(run.get().terms()), run.get().started());
            var wanted = new OpenWork(api).clusters().stream().map(KubeObject::qualifiedName).toList();
            if (!new BoardWatch(api, board).until(
                    () -> lifetime == Lifetime.FOR_READING ? board.readable(wanted) : board.ready(wanted),
                    AWAKE_WITHIN, BoardWatch.Observer.NONE)) {
                // The command may be the one that shows the cause, or that removes it.
                caller.listener().say("swarm: the swarm is not ready: " + String.join("; ", board.unready(wanted)));
            }
        }
    }

    private void startForReading() throws InterruptedException {
        try {
            start(usualLifetime(), false);
        } catch (SwarmException e) {
            if (!e.code().equals(ExitCode.HAS_OPEN_WORK)) {
                throw e;
            }
            caller.listener().say("No agent is started, because " + e.getMessage() + ".");
            start(Lifetime.FOR_READING, true);
        }
    }

    private void startWhole() throws InterruptedException {
        try {
            startUnlessReading(false);
        } catch (SwarmException e) {
            if (!e.code().equals(ExitCode.HAS_OPEN_WORK)) {
                throw e;
            }
            // The lock is free during the question, so that no script waits for the answer.
            if (!caller.listener()
                    .confirm("swarm: " + e.getMessage() + ". Start it, and resume them?")) {
                throw new SwarmException(ErrorCode.UNAVAILABLE,
                        e.getMessage()
                                + "; choose another swarm with --swarm NAME, or resume them with: swarm up --detach",
                        e);
            }
            startUnlessReading(true);
        }
    }

    /** Starts the whole swarm. If a swarm runs that only serves reading commands, this first waits for its end. */
    private void startUnlessReading(boolean resume) throws InterruptedException {
        start(usualLifetime(), resume);
        var reading = RunRecord.running(data.runRecord())
                .filter(_ -> Lifetime.of(data) == Lifetime.FOR_READING)
                .flatMap(RunRecord::process);
        if (reading.isPresent()) {
            new Clients(data).leave();
            if (!Processes.awaitEnd(reading.get(), AWAKE_WITHIN, () -> false)) {
                throw new SwarmException(ErrorCode.UNAVAILABLE,
                        "the swarm runs without agents for a command that reads it; end that, or resume the stored work with: swarm up --detach");
            }
            startUnlessReading(resume);
        }
    }

    private Lifetime usualLifetime() {
        return caller.inCi() ? Lifetime.WITH_COMMANDS : Lifetime.UNTIL_IDLE;
    }

    private void start(Lifetime lifetime, boolean resume) throws InterruptedException {
        DataFolder.make(data);
        var clients = new Clients(data);
        try (var _ = StartLock.acquire(data, caller.listener())) {
            boolean stopped = RunRecord.running(data.runRecord()).isEmpty();
            if (stopped) {
                // A swarm that was killed has left process IDs, which other programs may have now.
                clients.close();
                clients.track();
            }
            // Before the launch, so that the swarm never finds itself without this command.
            clients.join();
            if (clients.tracked()) {
                ProcessEnd.last(data.path(), () -> LastCommandStop.leave(caller, data));
            }
            if (stopped) {
                launch(lifetime, resume);
            }
        } catch (IOException e) {
            throw DataFolder.unwritable(data, e);
        }
    }

    private void launch(Lifetime lifetime, boolean resume) throws IOException, InterruptedException {
        var idle = lifetime == Lifetime.UNTIL_IDLE ? idleTimeout() : null;
        if (Files.exists(data.path().resolve("kube-apiserver"))) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, "the swarm in " + data.path()
                    + " has its state in etcd; start it with: swarm up --detach --api-server kube-apiserver");
        }
        caller.listener()
                .say(idle != null
                        ? "Starting the local swarm. It stops after " + Durations.format(idle)
                                + " without work, or with: " + caller.command() + " down" + data.option()
                        : lifetime == Lifetime.FOR_READING
                                ? "Starting its ledger and its memory for this command. Phases and conditions are those of its last run."
                                : "Starting the local swarm. In CI, it stops when this command ends.");
        // The swarm serves later jobs too, so it must not depend on the folder of this one.
        var workspace = Files.createDirectories(data.path().resolve("workspace"));
        var request = new UpRequest(List.of(), data, Isolation.THREAD, ApiServerKind.EMBEDDED, null, false, lifetime,
                idle, resume);
        var variables = new HashMap<>(caller.variables());
        variables.put(NeuralVariables.RECOGNITION_MODELS, ModelAccess.folder(caller));
        new Detached(Caller.of(caller.listener(), variables, workspace), request).serve();
    }

    private Duration idleTimeout() {
        var text = Objects.requireNonNullElse(caller.variable(IDLE_VARIABLE), "30m");
        if (!text.matches("[1-9]\\d{0,4}[smh]")) {
            throw new SwarmException(ErrorCode.INVALID,
                    IDLE_VARIABLE + " is '" + text + "'; set it to a time such as 90s, 30m or 8h");
        }
        return Durations.parse(text);
    }

    /** Blocks until that cluster is ready, unless the swarm has been running for longer than a start may take. */
    public void awaitReady(KubeApi api, KubeObject cluster) throws InterruptedException {
        var run = RunRecord.running(data.runRecord()).filter(found -> isStarting(found, READY_WITHIN));
        if (run.isEmpty() || !new Clients(data).tracked()) {
            return;
        }
        var board = new Board(new Readiness(run.get().terms()), run.get().started());
        var wanted = List.of(cluster.qualifiedName());
        if (!new BoardWatch(api, board).until(
                SwarmStartup.noting(() -> board.ready(wanted), caller.listener(), board, wanted, System.nanoTime()),
                READY_WITHIN, BoardWatch.Observer.NONE)) {
            throw new SwarmException(ErrorCode.INDETERMINATE,
                    "the swarm is not ready: " + String.join("; ", board.unready(wanted)) + "; see: swarm status");
        }
    }

    private static boolean isStarting(RunRecord run, Duration time) {
        return run.started().plus(time).isAfter(Instant.now());
    }
}
