package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.yaml.Manifest;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Runs a swarm in this process until Ctrl-C or SIGTERM. */
record Foreground(Caller caller, UpRequest request, StartupView view) {
    /** Starts the swarm, shows its progress, and blocks while it runs. */
    int run(List<Manifest> files) throws InterruptedException {
        long begin = System.nanoTime();
        try (var serving = start()) {
            bringUp(serving, files, begin);
            serving.awaitEnd();
        }
        return ExitCode.OK;
    }

    private void bringUp(LocalSwarmServer serving, List<Manifest> files, long begin) throws InterruptedException {
        try {
            new SwarmStartup(caller, view, serving.api(), begin).run(files, serving.terms(), request.limit(),
                    "Ctrl-C stops it; its state stays in " + request.data().path());
        } catch (SwarmException e) {
            // After a signal, failures are a consequence of the shutdown.
            if (!serving.closed()) {
                throw e;
            }
        }
    }

    /** Runs the swarm for a background process: without files and without display. */
    int serve() throws InterruptedException {
        try (var serving = start()) {
            if (request.lifetime().endsWithCommands()) {
                Thread.ofPlatform()
                        .daemon()
                        .name("last command stop")
                        .start(new LastCommandStop(serving, request.data(), caller.listener()));
            } else if (request.idleTimeout() != null) {
                Thread.ofPlatform()
                        .daemon()
                        .name("idle stop")
                        .start(new IdleStop(serving, request.data(), request.idleTimeout(), caller.listener()));
            }
            serving.awaitEnd();
        }
        return ExitCode.OK;
    }

    /** A signal during the start waits for its end, because Redis may run already, and would be left behind. */
    private LocalSwarmServer start() throws InterruptedException {
        var started = new CompletableFuture<Optional<LocalSwarmServer>>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> started.join().ifPresent(this::stop), "stop"));
        try {
            var serving = LocalSwarmServer.start(caller, request);
            started.complete(Optional.of(serving));
            return serving;
        } finally {
            started.complete(Optional.empty());
        }
    }

    private void stop(LocalSwarmServer serving) {
        long begin = System.nanoTime();
        serving.close();
        view.stopped(Duration.ofNanos(System.nanoTime() - begin));
    }
}
