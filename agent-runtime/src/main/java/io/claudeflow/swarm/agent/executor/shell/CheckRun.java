package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.agent.environment.MachineLock;
import io.claudeflow.swarm.agent.environment.SetupAdvice;
import io.claudeflow.swarm.agent.executor.StepOutcome;
import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.workspace.RunFiles;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs the check of a task with inputs: on a candidate's copy, on the unchanged inputs, or with the winner's files made invalid. */
final class CheckRun {
    /** The bug may be an endless loop. */
    private static final Duration BASELINE_TIMEOUT = Duration.ofMinutes(10);
    /** A check that never ends must not keep the others from running. */
    private static final Duration MAX_WAIT_FOR_TURN = Duration.ofSeconds(30);
    private static final Pattern FIRST_PROGRAM = Pattern
            .compile("\\s*(?:\\w+=[\\w./:-]* +)*+([\\w.+-]++)(?![ \t]*\\()(?:[\\s;|&]|$)");
    private static final int NOT_FOUND = 127;
    private static final int TIMED_OUT = 124;
    private static final int MAX_SHOWN_SCRIPT = 2_000;

    private final StepRequest request;
    private final RunFiles files;
    private final StepCommands commands;
    private final StepEnvironment environment;
    private final StepCommands.Launch launch;
    private final RunOutput output;
    private Duration waited = Duration.ZERO;

    CheckRun(StepRequest request, RunFiles files, StepCommands commands, StepEnvironment environment,
            StepCommands.Launch launch) {
        this.request = request;
        this.files = files;
        this.commands = commands;
        this.environment = environment;
        this.launch = launch;
        output = commands.listener().output();
    }

    /** @param plain gives the outcome that an ordinary script would have */
    StepOutcome run(List<String> program, Function<StepCommands.Exit, StepOutcome> plain)
            throws IOException, InterruptedException {
        boolean baseline = files.step().equals(StepKey.BASELINE);
        var missing = baseline ? missingProgram() : null;
        if (missing != null) {
            return new StepOutcome(StepOutcome.End.NOT_STARTED, NOT_FOUND, "", false, Duration.ZERO,
                    "the check begins with " + missing
                            + ", and there is no such program; correct its name, or install it with "
                            + SetupAdvice.option(files.base().keySet()));
        }
        var exit = inTurn(program, baseline ? BASELINE_TIMEOUT : null);
        var outcome = plain.apply(exit);
        var duration = outcome.duration().minus(waited);
        if (outcome.end() == StepOutcome.End.CANCELLED) {
            return outcome;
        }
        if (baseline) {
            return new StepOutcome(StepOutcome.End.SUCCEEDED, exit.stop() == null ? exit.code() : TIMED_OUT,
                    reportBaseline(exit), false, duration, "");
        }
        if (files.step().startsWith(StepKey.INVALID)) {
            if (exit.succeeded()) {
                output.warn(
                        "the check does not test the patch: it also passes when the changed files are made invalid");
            }
            return new StepOutcome(StepOutcome.End.SUCCEEDED, exit.code(), "", false, duration, "");
        }
        for (var path : exit.succeeded() ? environment.outdatedBuildOutput() : List.<String>of()) {
            output.warn("tests that import " + path
                    + " have used your build, which lacks the patch; add the build command to the check");
        }
        return new StepOutcome(outcome.end(), outcome.exitCode(), outcome.value(), outcome.truncated(), duration,
                outcome.message(), null, outcome.flaw());
    }

    private @Nullable String missingProgram() throws IOException, InterruptedException {
        var first = FIRST_PROGRAM.matcher(request.script());
        return first.lookingAt() && !first.group().matches("(?s).*\\bPATH=.*")
                && commands
                        .run(launch, "check", List.of(launch.bash(), "-c",
                                "command -v -- \"$0\" >/dev/null || exit " + NOT_FOUND, first.group(1)), null)
                        .code() == NOT_FOUND ? first.group(1) : null;
    }

    /** Tests may bind a fixed port, so the checks on one machine take turns. One that still meets another step's server runs again alone. */
    private StepCommands.Exit inTurn(List<String> program, @Nullable Duration limit)
            throws IOException, InterruptedException {
        try (var lock = environment.lock()) {
            var _ = acquire(lock, MachineLock.Mode.TURN, MAX_WAIT_FOR_TURN)
                    || acquire(lock, MachineLock.Mode.PRESENT, Duration.ZERO);
            var exit = commands.run(launch, "script", program, limit);
            if (metTakenPort(exit)) {
                commands.say(
                        "a port was in use, so the check runs again when the other candidates and checks have ended");
                if (acquire(lock, MachineLock.Mode.ALONE, null)) {
                    exit = commands.run(launch, "script", program, limit);
                }
            }
            if (metTakenPort(exit)) {
                output.warn("the check has failed on a port that is in use; stop your own server if it has that port");
            }
            return commands.stopped() == null
                    ? exit
                    : new StepCommands.Exit(exit.code(), commands.stopped(), exit.output(), exit.masked());
        }
    }

    private boolean metTakenPort(StepCommands.Exit exit) {
        return exit.code() != 0 && exit.stop() == null && commands.stopped() == null && exit.output().portInUse();
    }

    private boolean acquire(MachineLock lock, MachineLock.Mode mode, @Nullable Duration limit) throws IOException {
        long begin = System.nanoTime();
        boolean acquired = lock.acquire(mode,
                () -> commands.stopped() == null && (limit == null || System.nanoTime() - begin < limit.toNanos()));
        waited = waited.plusNanos(System.nanoTime() - begin);
        return acquired;
    }

    /** The text for the user and the models. Its first line says how the check has ended. */
    private String reportBaseline(StepCommands.Exit exit) throws IOException {
        var tail = exit.output()
                .tail()
                .replace(launch.folder().work() + "/", "")
                .replace(launch.folder().script() + ": ", "");
        if (exit.stop() == null) {
            environment.baselineEnded();
        }
        if (exit.succeeded()) {
            output.warn(
                    "the check has passed before any change, so it does not show that a patch does what you asked for");
        } else if (request.fields().setup() == null && SetupAdvice.lacksDependency(tail)) {
            output.warn("a dependency may be missing; if so, add " + SetupAdvice.option(files.base().keySet()));
        }
        var script = request.script().strip();
        return "Before any change, the check "
                + (exit.stop() != null
                        ? "was stopped, because " + exit.stop().reason()
                        : exit.code() == 0 ? "passes" : "fails with exit code " + exit.code())
                + ". It has to pass with the patch.\n$ "
                + (script.length() > MAX_SHOWN_SCRIPT ? script.substring(0, MAX_SHOWN_SCRIPT) + "…" : script) + "\n"
                + tail;
    }
}
