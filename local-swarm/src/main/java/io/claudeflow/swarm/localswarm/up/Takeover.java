package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.selection.Clients;
import io.claudeflow.swarm.client.selection.KubeTarget;
import io.claudeflow.swarm.client.selection.Lifetime;
import io.claudeflow.swarm.client.selection.RunRecord;
import io.claudeflow.swarm.client.yaml.Manifest;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.local.LocalClusterConfig.ApiServerKind;
import io.claudeflow.swarm.local.kubelet.Isolation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * {@code swarm up} for a swarm that has started by itself. An unused swarm is stopped, so that it starts again with the folder and the options
 * of this command. A swarm that is in use keeps its process.
 */
record Takeover(Caller caller, UpRequest request) {
    private static final Duration GRACE = Duration.ofSeconds(30);

    /** Returns the exit code if the swarm has kept its process; empty if the caller has to start one. */
    OptionalInt run(List<Manifest> files, boolean detach, StartupView view) throws InterruptedException {
        var data = request.data();
        var run = claim();
        var process = run.flatMap(RunRecord::process);
        if (process.isEmpty()) {
            return OptionalInt.empty();
        }
        caller.listener()
                .say("The swarm is in use, so it keeps running, and no longer stops by itself. Its scripts still run in "
                        + run.orElseThrow().directory() + ".");
        if (!detach) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                process.get().destroy();
                process.get().onExit().join();
            }, "stop"));
        }
        try (var api = KubeApi.open(KubeTarget.local(data))) {
            int exit = new SwarmStartup(caller, view, api, System.nanoTime(), run.orElseThrow().started()).run(files,
                    run.orElseThrow().terms(),
                    request.limit(),
                    detach ? "To end it:\n  " + caller.command() + " down" + data.option() : "Ctrl-C stops it.");
            if (!detach) {
                process.get().onExit().join();
            }
            return OptionalInt.of(exit);
        }
    }

    private Optional<RunRecord> claim() throws InterruptedException {
        var data = request.data();
        var clients = new Clients(data);
        DataFolder.make(data);
        try (var _ = StartLock.acquire(data, caller.listener())) {
            var run = RunRecord.running(data.runRecord());
            var process = run.flatMap(RunRecord::process);
            if (process.isEmpty() || !clients.tracked()) {
                DataFolder.stayDown(data);
                return Optional.empty();
            }
            var _ = clients.sweep();
            if (Lifetime.of(data) == Lifetime.FOR_READING || !hasWork() && clients.closeIfEmpty()) {
                caller.listener().say("Taking over the swarm that has started by itself.");
                new SwarmShutdown(data, caller).end(process.get(), GRACE);
                DataFolder.stayDown(data);
                return Optional.empty();
            }
            if (request.monitoring() || request.isolation() != Isolation.THREAD
                    || request.apiServer() != ApiServerKind.EMBEDDED) {
                throw new SwarmException(ErrorCode.INVALID,
                        "--monitoring, --isolation and --api-server need a restart, but the swarm is in use; leave them out, or first run: swarm down");
            }
            DataFolder.stayDown(data);
            clients.close();
            return run;
        } catch (IOException e) {
            throw DataFolder.unwritable(data, e);
        }
    }

    private boolean hasWork() throws InterruptedException {
        try (var api = KubeApi.open(KubeTarget.local(request.data()))) {
            return new OpenWork(api).within(Duration.ZERO);
        }
    }
}
