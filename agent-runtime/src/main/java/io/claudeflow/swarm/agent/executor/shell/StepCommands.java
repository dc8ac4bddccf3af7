package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.agent.executor.StepListener;
import io.claudeflow.swarm.agent.executor.StepLog;
import io.claudeflow.swarm.agent.executor.StepOutcome;
import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.time.AwakeClock;
import io.claudeflow.swarm.sandbox.Isolation;
import io.claudeflow.swarm.sandbox.StepFolder;
import io.claudeflow.swarm.workspace.environment.NetworkNeed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the commands of one attempt, one after the other: its set-up, its script, or a model's shell. They share their variables, their sandbox
 * and the attempt's time limits. {@link #stop} and {@link #kill} may be called on any thread.
 */
final class StepCommands {
    private static final Duration LAST_OUTPUT = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final StepRequest request;
    private final StepListener listener;
    private final CompletableFuture<Stop> stop = new CompletableFuture<>();
    private volatile @Nullable StepProcesses processes;
    private volatile boolean killed;
    private @Nullable Long firstStart;
    private boolean hasLostProcess;

    /** Why a command is stopped. */
    record Stop(StepOutcome.End end, String reason, Duration grace) {}

    /**
     * @param stop null: it has ended by itself
     * @param masked the variables whose values were masked in its standard output
     */
    record Exit(int code, @Nullable Stop stop, ScriptOutput output, Set<String> masked) {
        boolean succeeded() {
            return code == 0 && stop == null;
        }

        /** Adds the agent's own findings to the output. If there is one, the command has failed. */
        Exit failedBy(List<String> findings) {
            if (findings.isEmpty()) {
                return this;
            }
            output.standardError(findings.stream()
                    .map(line -> new LineSplitter.Piece((line + "\n").getBytes(StandardCharsets.UTF_8), true))
                    .toList());
            return new Exit(code == 0 ? 1 : code, stop, output, masked);
        }
    }

    /**
     * @param offline whether the sandbox closes the network
     * @param path the agent's own PATH
     * @param prefix the words before each program, which run inside the sandbox
     * @param input the file on each program's standard input; null: there is none
     */
    record Launch(StepFolder folder, Map<String, String> variables, Isolation isolation, boolean sandboxed,
            boolean offline, String bash, String path, List<String> prefix, @Nullable Path input) {
        Launch reading(Path file) {
            return new Launch(folder, variables, isolation, sandboxed, offline, bash, path, prefix, file);
        }

        /** The line of a failed command's output which shows that it needs the network. Empty if it has the network. */
        Optional<String> networkNeed(Exit exit) {
            return offline && !exit.succeeded() ? NetworkNeed.shownBy(exit.output().excerpt()) : Optional.empty();
        }
    }

    StepCommands(StepRequest request, StepListener listener) {
        this.request = request;
        this.listener = new UntilKilled(listener);
    }

    StepListener listener() {
        return listener;
    }

    /** Writes a sentence of the agent to the log. */
    void say(String sentence) {
        listener.lines(List.of(StepLog.said(sentence)));
    }

    void stop(Stop why) {
        stop.complete(why);
    }

    @Nullable
    Stop stopped() {
        return stop.getNow(null);
    }

    /** Whether a process has outlived its command, so that it may still write to the step's folder. */
    boolean hasLostProcess() {
        return hasLostProcess;
    }

    /** Returns that outcome of a failure, unless the step was stopped, which may have caused the failure. */
    StepOutcome unlessStopped(StepOutcome outcome) {
        var why = stopped();
        return why == null ? outcome : outcome.as(why.end(), why.reason());
    }

    /** Kills the process group at once; the thread that waits for it cleans up the rest. */
    void kill(String reason) {
        killed = true;
        stop.complete(new Stop(StepOutcome.End.CANCELLED, reason, Duration.ZERO));
        var running = processes;
        if (running != null) {
            running.kill();
        }
    }

    StepProcesses start(Launch launch, List<String> program, boolean input) throws IOException {
        var folder = launch.folder();
        var command = Stream.concat(launch.prefix().stream(), program.stream()).toList();
        var started = StepProcesses.start(launch.isolation().wrap(command, folder.work(), folder.root()), launch,
                input);
        processes = started;
        if (killed) {
            started.kill();
        }
        return started;
    }

    /**
     * Runs a program, and ends all processes that it leaves behind.
     *
     * @param name what warnings call it
     * @param limit null: only the attempt's timeout applies
     */
    Exit run(Launch launch, String name, List<String> program, @Nullable Duration limit)
            throws IOException, InterruptedException {
        return run(launch, name, program, limit, () -> true);
    }

    /** The same with a limit that ends the program only once the condition is true. */
    Exit run(Launch launch, String name, List<String> program, @Nullable Duration limit, BooleanSupplier enforced)
            throws IOException, InterruptedException {
        var files = request.inputs().files();
        boolean ofCheck = files != null && files.isCheck();
        var output = new ScriptOutput(listener, ofCheck);
        var started = start(launch, program, false);
        var process = started.main();
        var out = OutputReader.start(process.getInputStream(), request.mask(), output::standardOutput);
        var err = OutputReader.start(process.getErrorStream(), request.mask(), output::standardError);
        var why = await(process.onExit(), limit, enforced);
        if (why != null) {
            started.terminate(why.grace());
        }
        int strays = started.killAll() - launch.isolation().ownProcesses();
        int exit = process.waitFor();
        if (!out.await(LAST_OUTPUT) | !err.await(LAST_OUTPUT)) {
            hasLostProcess = true;
            listener.output()
                    .warn("a process outside the step still holds its output; what that writes after the end of the "
                            + name + " is lost");
        }
        if (strays > 0 && why == null) {
            var sentence = "the " + name + " left " + strays + " processes behind; they were ended";
            // Build tools leave their daemons, and a check has no use for these once it has its exit code.
            if (ofCheck) {
                say(sentence);
            } else {
                listener.output().warn(sentence);
            }
        }
        return new Exit(exit, why, output, out.masked());
    }

    /** Waits for the end of a command, a time limit or a request to stop; null when the command has ended by itself. */
    @Nullable
    Stop await(CompletableFuture<?> ended, @Nullable Duration limit, BooleanSupplier enforced)
            throws InterruptedException {
        var either = CompletableFuture.anyOf(ended, stop);
        var activity = request.limits().activity();
        activity.beat();
        long now = AwakeClock.SYSTEM.nanos();
        long first = Objects.requireNonNullElse(firstStart, now);
        firstStart = first;
        var attempt = request.limits().run();
        while (true) {
            var left = attempt == null ? null : attempt.minusNanos(AwakeClock.SYSTEM.nanos() - first);
            if (left != null && !left.isPositive()) {
                return timedOut("it ran longer than its timeout of " + seconds(attempt));
            }
            if (limit != null && AwakeClock.SYSTEM.nanos() - now >= limit.toNanos() && enforced.getAsBoolean()) {
                return timedOut("it ran longer than its timeout of " + seconds(limit));
            }
            var silence = activity.left();
            if (silence != null && silence.isZero()) {
                return timedOut("it wrote no line, reported no progress and took no checkpoint for "
                        + seconds(activity.limit()) + ", its heartbeat timeout");
            }
            if (await(either, limit == null ? left : POLL_INTERVAL, silence)) {
                return stop.isDone() && (killed || !ended.isDone()) ? stop.join() : null;
            }
        }
    }

    /** Waits at most for the shorter of two times; false when that time is over. */
    private static boolean await(CompletableFuture<Object> future, @Nullable Duration one, @Nullable Duration other)
            throws InterruptedException {
        var limit = one == null || other != null && other.compareTo(one) < 0 ? other : one;
        try {
            if (limit == null) {
                future.get();
            } else {
                future.get(TimeUnit.NANOSECONDS.convert(limit), TimeUnit.NANOSECONDS);
            }
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }

    private Stop timedOut(String reason) {
        return new Stop(StepOutcome.End.TIMED_OUT, reason, request.limits().grace());
    }

    private static String seconds(@Nullable Duration duration) {
        return duration == null ? "" : Durations.format(duration);
    }

    /** Drops output after a kill, because the agent and its event loop may be gone. */
    private final class UntilKilled implements StepListener {
        private final StepListener listener;

        UntilKilled(StepListener listener) {
            this.listener = listener;
        }

        @Override
        public RunOutput output() {
            return killed ? new RunOutput(_ -> {}) : listener.output();
        }

        @Override
        public void lines(List<String> lines) {
            request.limits().activity().beat();
            if (!killed) {
                listener.lines(lines);
            }
        }

        @Override
        public void progress(int percent, String message) {
            if (!killed) {
                listener.progress(percent, message);
            }
        }
    }
}
