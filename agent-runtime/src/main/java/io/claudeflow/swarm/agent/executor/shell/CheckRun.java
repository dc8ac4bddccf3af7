package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.agent.executor.StepOutcome;
import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.workspace.RunFiles;
import io.claudeflow.swarm.kit.text.ShortText;
import io.claudeflow.swarm.mesh.agent.Findings;
import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.workspace.check.Suspects;
import io.claudeflow.swarm.workspace.check.TestChanges;
import io.claudeflow.swarm.workspace.check.TestReport;
import io.claudeflow.swarm.workspace.environment.NetworkNeed;
import io.claudeflow.swarm.workspace.environment.SetupAdvice;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.WorkingCopy;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs the check of a task with inputs: on a candidate's copy, on the unchanged inputs, with only a patch's tests, or with the winner's files made invalid. */
final class CheckRun {
    /** The bug may be an endless loop. */
    private static final Duration BASELINE_TIMEOUT = Duration.ofMinutes(10);
    /** Only a baseline of less than a minute is repeated, and the verdict waits for it. */
    private static final Duration REPETITION_TIMEOUT = Duration.ofMinutes(3);

    private static final Pattern FIRST_PROGRAM = Pattern
            .compile("\\s*(?:\\w+=[\\w./:-]* +)*+([\\w.+-]++)(?![ \t]*\\()(?:[\\s;|&]|$)");
    /** A model is told the duration of a slower check, so that it gives its own run a longer timeout. */
    private static final Duration SLOW_CHECK = Duration.ofMinutes(1);
    private static final int NOT_FOUND = 127;
    private static final int TIMED_OUT = 124;
    /** The exit code of a shell whose command got SIGKILL, as it does when the machine runs out of memory. */
    private static final int KILLED = 137;
    private static final int MAX_SHOWN_SCRIPT = 2_000;

    private final StepRequest request;
    private final RunFiles files;
    private final StepCommands commands;
    private final StepEnvironment environment;
    private final StepCommands.Launch launch;
    private final RunOutput output;
    private final @Nullable StepBorrowing borrowing;

    CheckRun(StepRequest request, RunFiles files, StepCommands commands, StepEnvironment environment,
            StepCommands.Launch launch) {
        this.request = request;
        this.files = files;
        this.commands = commands;
        this.environment = environment;
        this.launch = launch;
        output = commands.listener().output();
        borrowing = environment.borrowing();
    }

    /** @param plain gives the outcome that an ordinary script would have */
    StepOutcome run(List<String> program, WorkingCopy copy, Function<StepCommands.Exit, StepOutcome> plain)
            throws IOException, InterruptedException {
        boolean baseline = files.isBaseline();
        var missing = files.step().equals(StepKey.BASELINE) ? missingProgram() : null;
        if (missing != null) {
            return new StepOutcome(StepOutcome.End.NOT_STARTED, NOT_FOUND, "", false, Duration.ZERO,
                    "the check begins with " + missing
                            + ", and there is no such program; correct its name, or install it with "
                            + SetupAdvice.option(files.base().keySet()));
        }
        boolean ofPatch = !baseline && !files.step().startsWith(StepKey.PROOF)
                && !files.step().startsWith(StepKey.INVALID);
        var probe = new PatchProbe(
                Suspects.of(ofPatch ? files.checkedPatch() : new Changes(), request.script(), files.base().keySet()),
                copy, commands);
        var turns = new CheckTurns(commands, launch, environment);
        var exit = run(turns, program);
        var reason = borrowing == null ? Optional.<String>empty() : borrowing.useCopiesAfter(exit);
        if (reason.isPresent()) {
            commands.say("the check runs again with copies of the borrowed folders, because " + reason.get());
            exit = run(turns, program);
        }
        var outcome = plain.apply(exit);
        var duration = outcome.duration().minus(turns.waited());
        if (outcome.end() == StepOutcome.End.CANCELLED) {
            return outcome;
        }
        if (!exit.succeeded() && (ofPatch || files.step().startsWith(StepKey.PROOF))) {
            reportTests(exit, ofPatch);
        }
        boolean counts = ofPatch || files.step().equals(StepKey.BASELINE);
        var whole = shown(exit);
        var failed = counts && !exit.succeeded() ? new FailedCheck(files, output, whole) : null;
        if (failed != null) {
            failed.report();
        } else if (counts && baseline) {
            output.findings(new Findings(0, 0, List.of(), ""));
        }
        var transcript = "$ " + ShortText.of(request.script().strip(), MAX_SHOWN_SCRIPT) + "\n"
                + ShownOutput.shortened(whole, () -> failed == null ? "" : failed.summary());
        boolean lacksNetwork = (baseline || ofPatch) && warnOfNetwork(exit);
        if (lacksNetwork) {
            output.found(TestFinding.CHECK_LACKS_NETWORK);
        }
        if (baseline || files.step().startsWith(StepKey.PROOF)) {
            if (!lacksNetwork) {
                output.found(finding(exit, turns));
            }
            return new StepOutcome(StepOutcome.End.SUCCEEDED, exit.stop() == null ? exit.code() : TIMED_OUT,
                    baseline
                            ? reportBaseline(exit, duration) + transcript
                            : "With the patch's tests and without its fix, the check " + verdict(exit) + ".\n"
                                    + transcript,
                    false, duration, "");
        }
        if (files.step().startsWith(StepKey.INVALID)) {
            if (exit.succeeded()) {
                output.warn(
                        "the check does not test the patch: it also passes when the changed files are made invalid");
            }
            return new StepOutcome(exit.stop() == null ? StepOutcome.End.SUCCEEDED : StepOutcome.End.FAILED,
                    exit.code(), "", false, duration, exit.stop() == null ? "" : outcome.message());
        }
        if (borrowing != null) {
            borrowing.warnOfOldBuilds(files.changedEarlier());
        }
        boolean hasFewerFindings = failed != null && !lacksNetwork && compareWithBaseline(failed, exit, turns);
        if (outcome.end() == StepOutcome.End.SUCCEEDED || hasFewerFindings) {
            var weakening = probe.weakening(limit -> turns.run(program, limit).failedBy(files.conflictsLeft()),
                    duration,
                    again -> again.succeeded() || failed != null && again.stop() == null
                            && new FailedCheck(files, output, shown(again)).count() <= failed.count());
            if (weakening.isPresent() && commands.stopped() != null) {
                return commands.unlessStopped(outcome);
            }
            weakening.ifPresent(output::weakening);
        }
        return exit.succeeded()
                ? new StepOutcome(outcome.end(), outcome.exitCode(), outcome.value(), outcome.truncated(), duration,
                        outcome.message(), null, outcome.flaw())
                : new StepOutcome(outcome.end(), outcome.exitCode(), "It " + verdict(exit) + ".\n" + transcript,
                        false, duration, outcome.message());
    }

    /** Reports why the count of findings may be too low. Returns whether the check has run to its end, with fewer findings than the baseline. */
    private boolean compareWithBaseline(FailedCheck failed, StepCommands.Exit exit, CheckTurns turns)
            throws IOException {
        if (finding(exit, turns) == TestFinding.CHECK_DISTURBED) {
            output.found(TestFinding.CHECK_DISTURBED);
            return false;
        }
        var change = failed.sinceBaseline();
        if (change == FailedCheck.Change.VANISHED || change == FailedCheck.Change.UNKNOWN) {
            output.found(TestFinding.FINDINGS_VANISHED);
        }
        return change == FailedCheck.Change.FEWER || change == FailedCheck.Change.VANISHED;
    }

    /** What a run of the check has shown. */
    private TestFinding finding(StepCommands.Exit exit, CheckTurns turns) throws IOException {
        if (exit.succeeded()) {
            return TestFinding.CHECK_PASSED;
        }
        boolean lacking = files.isBaseline() && (warnOfHidden(exit) || warnOfMissing(exit) || warnOfRefusal(exit));
        return exit.stop() != null || exit.code() == KILLED || turns.metTakenPort(exit)
                ? TestFinding.CHECK_DISTURBED
                : lacking ? TestFinding.CHECK_LACKS_DEPENDENCY : TestFinding.CHECK_FAILED;
    }

    /**
     * A task with {@code network: false} has chosen to go on without the network. With a patch, only the end of the output counts, where test runners list
     * the failures. Tests that pass may log errors of the network too, and must not keep a candidate from its repair.
     */
    private boolean warnOfNetwork(StepCommands.Exit exit) {
        if (!launch.offline() || exit.succeeded() || request.fields().network() != null) {
            return false;
        }
        var warning = NetworkNeed.shownBy(files.isBaseline() ? exit.output().excerpt() : exit.output().tail())
                .map(line -> "the check seems to need the network, which the sandbox closes: " + line)
                .or(() -> environment.outdatedSource().map(CheckRun::outdatedBuild));
        warning.ifPresent(output::warn);
        return warning.isPresent();
    }

    /** A failure after such a set-up says nothing about the changes. */
    static String outdatedBuild(String source) {
        return "the set-up needs the network, so it has read " + source + " without its changes; build in the check or"
                + " the script instead, install with 'pip install -e', or use " + NetworkNeed.OPTION;
    }

    private boolean warnOfRefusal(StepCommands.Exit exit) {
        boolean refused = launch.isolation().hasOwnLoopback() && request.fields().network() == null
                && NetworkNeed.metRefusal(exit.output().excerpt());
        if (refused) {
            output.warn("a connection was refused; if the tests need a server that runs on your machine, use "
                    + NetworkNeed.OPTION);
        }
        return refused;
    }

    private StepCommands.Exit run(CheckTurns turns, List<String> program) throws IOException, InterruptedException {
        var exit = files.step().equals(StepKey.BASELINE_AGAIN)
                ? turns.runOnce(program, REPETITION_TIMEOUT)
                : turns.run(program, files.isBaseline() ? BASELINE_TIMEOUT : null);
        // A proof has to show what the patch's tests notice, so conflicts do not fail it.
        return files.step().startsWith(StepKey.PROOF) ? exit : exit.failedBy(files.conflictsLeft());
    }

    /** Names a test of the patch that has failed, or else one that has passed with the whole patch. */
    private void reportTests(StepCommands.Exit exit, boolean wholePatch) throws IOException {
        var tests = new TestChanges(files.checkedPatch());
        var report = new TestReport(exit.output().excerpt());
        report.failedTest(tests).ifPresent(output::failedTest);
        if (wholePatch && exit.stop() == null && exit.output().isComplete()) {
            report.passedTest(tests, request.script()).ifPresent(output::passedTest);
        }
    }

    private @Nullable String missingProgram() throws IOException, InterruptedException {
        var first = FIRST_PROGRAM.matcher(request.script());
        return first.lookingAt() && !first.group().matches("(?s).*\\bPATH=.*")
                && commands
                        .run(launch, "check", List.of(launch.bash(), "-c",
                                "command -v -- \"$0\" >/dev/null || exit " + NOT_FOUND, first.group(1)), null)
                        .code() == NOT_FOUND ? first.group(1) : null;
    }

    private boolean warnOfHidden(StepCommands.Exit exit) {
        return borrowing != null && borrowing.warnOfHidden(
                request.script(), exit.output().excerpt().replace(environment.work() + "/", "./"),
                launch.variables().keySet());
    }

    private boolean warnOfMissing(StepCommands.Exit exit) throws IOException {
        boolean missing = request.fields().setup() == null && SetupAdvice.lacksDependency(exit.output().tail());
        if (missing) {
            output.warn("a dependency may be missing; if so, add " + SetupAdvice.option(files.base().keySet()));
        }
        return missing;
    }

    /** The first line of the text for the user and the models. */
    private String reportBaseline(StepCommands.Exit exit, Duration duration) throws IOException {
        if (exit.stop() == null && files.step().equals(StepKey.BASELINE)) {
            environment.baselineEnded();
        }
        return "Before any change, the check " + verdict(exit) + ". It has to pass with the patch."
                + (exit.stop() == null && duration.compareTo(SLOW_CHECK) > 0
                        ? " It took " + duration.toSeconds() + " s."
                        : "")
                + "\n";
    }

    private static String verdict(StepCommands.Exit exit) {
        return exit.stop() != null
                ? "was stopped, because " + exit.stop().reason()
                : exit.code() == 0 ? "passes" : "fails with exit code " + exit.code();
    }

    private String shown(StepCommands.Exit exit) {
        return new ShownOutput(launch.folder(), environment.work(), request.mask().and(output.mask()))
                .ofCheck(exit.output());
    }
}
