package io.claudeflow.swarm.cli.up;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.Age;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.yaml.Manifest;
import io.claudeflow.swarm.client.yaml.ManifestReader;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Runs a swarm in this process until Ctrl-C or SIGTERM. */
final class Foreground {
    private final CommandContext context;
    private final UpRequest request;

    public Foreground(CommandContext context, UpRequest request) {
        this.context = context;
        this.request = request;
    }

    /** Starts the swarm, shows its progress, and blocks while it runs. */
    public int run(List<Manifest> files) throws InterruptedException {
        long begin = System.nanoTime();
        try (var serving = start()) {
            arrive(serving, files, begin);
            serving.awaitEnd();
        }
        return ExitCode.OK;
    }

    private void arrive(LocalSwarmServer serving, List<Manifest> files, long begin) throws InterruptedException {
        try {
            new SwarmStartup(context, request.data(), serving.api(), begin).run(files, serving.terms(), request.limit(),
                    "Ctrl-C stops it; its state stays in " + request.data().path());
        } catch (SwarmException e) {
            // After a signal, failures are a consequence of the shutdown.
            if (!serving.closed()) {
                throw e;
            }
        }
    }

    /** Runs the swarm for a background process: without files and without display. */
    public int serve() throws InterruptedException {
        try (var serving = start()) {
            if (request.lifetime().endsWithCommands()) {
                Thread.ofPlatform()
                        .daemon()
                        .name("last command stop")
                        .start(new LastCommandStop(serving, request.data(), context.terminal()));
            } else if (request.idleTimeout() != null) {
                Thread.ofPlatform()
                        .daemon()
                        .name("idle stop")
                        .start(new IdleStop(serving, request.data(), request.idleTimeout(), context.terminal()));
            }
            serving.awaitEnd();
        }
        return ExitCode.OK;
    }

    /** Reads the files before anything is started, so that mistakes are reported at once. */
    static List<Manifest> files(CommandContext context, UpRequest request) {
        if (request.monitoring()) {
            var _ = LocalPrometheus.program(context);
        }
        return request.files().isEmpty() ? List.of() : new ManifestReader(context).read(request.files());
    }

    /** A signal during the start waits for its end, because Redis may run already, and would be left behind. */
    private LocalSwarmServer start() throws InterruptedException {
        var started = new CompletableFuture<Optional<LocalSwarmServer>>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> started.join().ifPresent(this::stop), "stop"));
        try {
            var serving = LocalSwarmServer.start(context, request);
            started.complete(Optional.of(serving));
            return serving;
        } finally {
            started.complete(Optional.empty());
        }
    }

    private void stop(LocalSwarmServer serving) {
        long begin = System.nanoTime();
        serving.close();
        context.terminal()
                .line("stopped after " + Age.waited(Duration.ofNanos(System.nanoTime() - begin)) + "; state is kept in "
                        + request.data().path());
    }
}
