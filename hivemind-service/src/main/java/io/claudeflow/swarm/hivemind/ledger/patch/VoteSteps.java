package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.agent.PatchReview;
import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the steps of a vote, and tells what they have shown. A candidate is named by the path of its step, such as {@code candidate/0}. */
public final class VoteSteps {
    private VoteSteps() {}

    /** Returns the path of a candidate's check or other run, whose prefix is one of {@link StepKey}. */
    static String pathOf(String prefix, String candidate) {
        return candidate.replace(StepKey.CANDIDATE, prefix);
    }

    /** The number of a candidate, from 0. */
    static int number(String candidate) {
        return Integer.parseInt(candidate.substring(StepKey.CANDIDATE.length()));
    }

    /** Returns null if the task has no such step, or has it only from before a retry or from an earlier round. */
    static @Nullable Step current(Task task, String path) {
        var step = task.step(path);
        return step == null || StepTrait.SKIPPED.holds(step) ? null : step;
    }

    /** The candidates that take part in the present vote. */
    static List<Step> candidates(Task task) {
        return task.candidates().stream().filter(step -> !StepTrait.SKIPPED.holds(step)).toList();
    }

    static List<Step> open(Task task) {
        return task.steps().stream().filter(step -> !step.path().isEmpty() && step.end() == null).toList();
    }

    /** The check of a candidate's present patch. Until a repair has completed, the step of the check is still about the patch before it. */
    static @Nullable Step check(Task task, Step candidate) {
        return !candidate.work().failedPatches().isEmpty() && !candidate.hasCompleted()
                ? null
                : current(task, pathOf(StepKey.CHECK, candidate.path()));
    }

    /** Whether a candidate's present patch has passed the check. In a task without a check, a candidate passes by completing. */
    static boolean hasPassed(Task task, Step candidate) {
        var last = task.spec().checked() ? check(task, candidate) : candidate;
        return last != null && last.hasCompleted() && !hasOnlyFilesOfOthers(task, candidate);
    }

    /** Such a candidate reports no patch, so nothing would review the changes that were handed on to it. Its check can pass only by chance. */
    private static boolean hasOnlyFilesOfOthers(Task task, Step candidate) {
        var output = candidate.finalOutput();
        return output != null && output.patchBytes() == 0 && output.pieces(DataPiece.Kind.CHANGES).findAny().isPresent()
                && task.spec().workspace().continues() == null && Progress.handsFilesOn(task);
    }

    /** Whether a candidate's work has ended before its model has answered. */
    static boolean wasCutOff(Task task, Step candidate) {
        return !candidate.hasCompleted()
                || candidate.resultOrEmpty().equals(PatchReview.UNFINISHED) && !hasPassed(task, candidate);
    }

    static List<Step> passed(Task task) {
        return task.candidates().stream().filter(step -> hasPassed(task, step)).toList();
    }

    static boolean hasBaselinePassed(Task task) {
        var baseline = current(task, StepKey.BASELINE);
        return baseline != null && Objects.equals(baseline.exitCode(), 0);
    }

    /** Whether the baseline has failed in a way that a patch can fix. A check that reads the answer may fail only because that is empty. */
    static boolean hasBaselineFailed(Task task) {
        var baseline = current(task, StepKey.BASELINE);
        return baseline != null && tests(baseline).finding().isFailure() && !Proofs.readsAnswer(task);
    }

    /** Whether the check has failed on the unchanged inputs, and has then passed on them. */
    static boolean isFlaky(Task task) {
        var again = current(task, StepKey.BASELINE_AGAIN);
        return again != null && tests(again).finding() == TestFinding.CHECK_PASSED;
    }

    /** Whether a candidate that has to change files has answered without a change. */
    public static boolean hasGivenUp(Task task, Step candidate) {
        var output = candidate.finalOutput();
        return PatchSettings.expectsPatch(task) && candidate.hasCompleted()
                && (output == null || output.patchBytes() == 0);
    }

    /** How the check has ended on the unchanged inputs, with its last lines; null if it has not. */
    public static @Nullable String baselineOutput(Task task) {
        var step = current(task, StepKey.BASELINE);
        return step == null || step.resultOrEmpty().isEmpty() ? null : step.resultOrEmpty();
    }

    /** What a step has found out about tests, if it has completed. */
    static StepOutput.Tests tests(Step step) {
        var output = step.finalOutput();
        return output == null || StepTrait.INCOMPLETE.holds(step) ? StepOutput.Tests.UNKNOWN : output.tests();
    }
}
