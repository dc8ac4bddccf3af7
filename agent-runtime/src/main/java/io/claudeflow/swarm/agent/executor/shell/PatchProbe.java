package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.workspace.check.Suspects;
import io.claudeflow.swarm.workspace.files.WorkingCopy;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds out whether a patch passes, or has fewer findings, only because it silences or reconfigures a checker, by running the check once more without those lines. */
final class PatchProbe {
    /** The lines may have turned off a test that never ends. */
    private static final Duration MIN_LIMIT = Duration.ofMinutes(1);
    private static final int LIMIT_FACTOR = 3;

    private final Suspects suspects;
    private final WorkingCopy copy;
    private final StepCommands commands;
    private final WorkingCopy.@Nullable State fresh;

    /** Runs the check for at most that time. */
    interface Check {
        StepCommands.Exit run(Duration limit) throws IOException, InterruptedException;
    }

    /** Tells whether a run without the suspicious lines is as good as the run with the whole patch. */
    interface Comparison {
        boolean isAsGood(StepCommands.Exit exit) throws IOException;
    }

    /** Create it before the check has run in the copy. */
    PatchProbe(Suspects suspects, WorkingCopy copy, StepCommands commands) throws IOException {
        this.suspects = suspects;
        this.copy = copy;
        this.commands = commands;
        fresh = suspects.isEmpty() ? null : copy.state();
    }

    /**
     * Says how the patch weakens the check. A run that cannot be completed clears no patch.
     *
     * @param took how long the check took with the whole patch
     */
    Optional<String> weakening(Check check, Duration took, Comparison comparison) throws InterruptedException {
        if (fresh == null) {
            return Optional.empty();
        }
        commands.say("the check runs once more without the lines with which the patch "
                + String.join(", and ", suspects.descriptions().values()));
        try {
            // A cache or a stamp of the first run could make the second one pass.
            copy.reset(fresh);
            suspects.removal().applyTo(copy.folder());
            var exit = check.run(MIN_LIMIT.plus(took.multipliedBy(LIMIT_FACTOR)));
            boolean asGood = comparison.isAsGood(exit);
            commands.say("without these lines, the check " + (asGood ? "ends as well as with them" : "ends worse"));
            return asGood ? Optional.empty() : Optional.of(suspects.blame(exit.output().excerpt()));
        } catch (IOException e) {
            commands.listener()
                    .output()
                    .warn("the check could not run without the suspicious lines of the patch: " + e.getMessage());
            return Optional.of(suspects.blame(""));
        }
    }
}
