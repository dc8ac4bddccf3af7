package io.claudeflow.swarm.cli.up;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.terminal.Paint;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.cli.up.live.Board;
import io.claudeflow.swarm.cli.up.live.LiveDisplay;
import io.claudeflow.swarm.cli.up.live.Readiness;
import io.claudeflow.swarm.client.caller.Age;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.target.DataDirectory;
import io.claudeflow.swarm.client.yaml.Manifest;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Brings up a swarm on a running API server: applies the files, shows the progress, and prints what to do next. */
final class SwarmStartup {
    /** How often a start that takes long says what it waits for. */
    private static final Duration NOTE_EVERY = Duration.ofMinutes(1);

    private final CommandContext context;
    private final DataDirectory data;
    private final KubeApi api;
    private final long begin;
    private final Instant started;

    /** {@code begin} is the System.nanoTime() at which the user started to wait. */
    SwarmStartup(CommandContext context, DataDirectory data, KubeApi api, long begin) {
        this(context, data, api, begin, Instant.now().minusNanos(System.nanoTime() - begin));
    }

    /** {@code started} is when the swarm's process began. */
    SwarmStartup(CommandContext context, DataDirectory data, KubeApi api, long begin, Instant started) {
        this.started = started;
        this.context = context;
        this.data = data;
        this.api = api;
        this.begin = begin;
    }

    /**
     * Blocks until the clusters of the files, or without files the existing ones, are ready or the limit is over.
     *
     * @param terms as in {@link Readiness}
     * @return exit code of a command that leaves the swarm running
     */
    int run(List<Manifest> files, Map<String, Long> terms, @Nullable Duration limit, String how)
            throws InterruptedException {
        var terminal = context.terminal();
        var manifests = new Manifests(api, terminal);
        manifests.apply(files);
        var wanted = files.isEmpty()
                ? new OpenWork(api).clusters()
                        .stream()
                        .map(cluster -> cluster.namespace() + "/" + cluster.name())
                        .toList()
                : manifests.clusters();
        var board = new Board(new Readiness(terms), started);
        boolean ready = new LiveDisplay(api, terminal, board, begin)
                .until(noting(() -> board.ready(wanted), terminal, board, wanted, begin), limit);
        var waited = Age.waited(Duration.ofNanos(System.nanoTime() - begin));
        terminal.line("");
        if (ready) {
            manifests.carryMemory();
            terminal.line(Paint.GOOD.on("Ready after " + waited, terminal.colour()) + ": "
                    + (wanted.isEmpty()
                            ? "the operator waits for a SwarmCluster"
                            : Phrases.counted(wanted.size(), "SwarmCluster")
                                    + ", " + Phrases.counted(board.connected(), "agent")));
        } else {
            terminal.say("swarm: not ready after " + waited + ": " + String.join("; ", board.unready(wanted))
                    + "; it goes on, see: " + context.command() + " status" + data.option() + ", and "
                    + context.command()
                    + " logs POD" + data.option());
        }
        next(wanted.isEmpty(), how);
        var unresolved = manifests.unresolved();
        unresolved.forEach(sentence -> terminal.say("swarm: " + sentence));
        return !ready ? ExitCode.TIMED_OUT : unresolved.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    /** The same condition, which also tells the user each minute what the start waits for. */
    static BooleanSupplier noting(BooleanSupplier reached, Terminal terminal, Board board, List<String> wanted,
            long begin) {
        var noted = new AtomicLong(begin);
        return () -> {
            boolean ready = reached.getAsBoolean();
            long now = System.nanoTime();
            if (!ready && now - noted.get() > NOTE_EVERY.toNanos()) {
                noted.set(now);
                terminal.say("swarm: still waiting after " + Age.waited(Duration.ofNanos(now - begin)) + ": "
                        + String.join("; ", board.unready(wanted)));
            }
            return ready;
        };
    }

    private void next(boolean empty, String how) {
        var terminal = context.terminal();
        var swarm = context.command();
        terminal.line("");
        terminal.line("  export KUBECONFIG=" + Phrases.quoted(data.kubeconfig().toString()));
        if (empty) {
            terminal.line("  " + swarm + " apply -f examples/hivemind-cluster.yaml");
        } else if (kubectl()) {
            terminal.line("  kubectl get swarmagents -w");
            terminal.line("  kubectl apply -f examples/word-count-task.yaml");
        } else {
            terminal.line("  " + swarm + " get swarmagents -w");
            terminal.line("  " + swarm + " apply -f examples/word-count-task.yaml");
        }
        terminal.line("  " + swarm + " task submit --wait -- wc -w README.md");
        terminal.line("  " + swarm + " console");
        terminal.line("");
        LocalPrometheus.url(data).ifPresent(url -> terminal.line("Prometheus: " + url + "/alerts"));
        terminal.line(how);
    }

    private boolean kubectl() {
        var path = context.variable("PATH");
        return path != null && Arrays.stream(path.split(File.pathSeparator))
                .filter(folder -> !folder.isBlank())
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, "kubectl")));
    }
}
