package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.client.caller.Age;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.yaml.Manifest;
import io.claudeflow.swarm.localswarm.board.Board;
import io.claudeflow.swarm.localswarm.board.BoardWatch;
import io.claudeflow.swarm.localswarm.board.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Brings up a swarm on a running API server: applies the files, waits for the clusters, and reports both to a view. */
final class SwarmStartup {
    /** How often a start that takes long says what it waits for. */
    private static final Duration NOTE_EVERY = Duration.ofMinutes(1);

    private final Caller caller;
    private final StartupView view;
    private final KubeApi api;
    private final long begin;
    private final Instant started;

    /** {@code begin} is the System.nanoTime() at which the user started to wait. */
    SwarmStartup(Caller caller, StartupView view, KubeApi api, long begin) {
        this(caller, view, api, begin, Instant.now().minusNanos(System.nanoTime() - begin));
    }

    /** {@code started} is when the swarm's process began. */
    SwarmStartup(Caller caller, StartupView view, KubeApi api, long begin, Instant started) {
        this.started = started;
        this.caller = caller;
        this.view = view;
        this.api = api;
        this.begin = begin;
    }

    /**
     * Blocks until the clusters of the files, or without files the existing ones, are ready or the limit is over.
     *
     * @param terms as in {@link Readiness}
     * @return exit code of a command that leaves the swarm running
     */
    int run(List<Manifest> files, Map<String, Long> terms, @Nullable Duration limit, String howToStop)
            throws InterruptedException {
        var listener = caller.listener();
        var manifests = new Manifests(api, listener);
        manifests.apply(files, view);
        var wanted = files.isEmpty()
                ? new OpenWork(api).clusters()
                        .stream()
                        .map(cluster -> cluster.namespace() + "/" + cluster.name())
                        .toList()
                : manifests.clusters();
        var board = new Board(new Readiness(terms), started);
        boolean ready = new BoardWatch(api, board).until(
                noting(() -> board.ready(wanted), listener, board, wanted, begin), limit,
                changed -> view.progress(board, elapsed(), changed));
        var waited = elapsed();
        if (ready) {
            manifests.carryMemory();
            view.ready(waited, wanted.size(), board.connected());
        } else {
            view.notReady(waited, board.unready(wanted));
        }
        view.nextSteps(!wanted.isEmpty(), howToStop);
        var unresolved = manifests.unresolved();
        unresolved.forEach(sentence -> listener.say("swarm: " + sentence));
        return !ready ? ExitCode.TIMED_OUT : unresolved.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - begin);
    }

    /** Wraps the condition, so that checking it also tells the user each minute what the start waits for. */
    static BooleanSupplier noting(BooleanSupplier reached, Listener listener, Board board, List<String> wanted,
            long begin) {
        var noted = new AtomicLong(begin);
        return () -> {
            boolean ready = reached.getAsBoolean();
            long now = System.nanoTime();
            if (!ready && now - noted.get() > NOTE_EVERY.toNanos()) {
                noted.set(now);
                listener.say("swarm: still waiting after " + Age.waited(Duration.ofNanos(now - begin)) + ": "
                        + String.join("; ", board.unready(wanted)));
            }
            return ready;
        };
    }
}
