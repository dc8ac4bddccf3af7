package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Tells people and later candidates what has come of the turns so far. */
public final class TurnReports {
    private static final int MAX_NOTE_BYTES = 2 << 10;
    private static final int MAX_FILES_BYTES = 300;
    private static final int MAX_REASON_BYTES = 700;
    private static final int MAX_OUTPUT_BYTES = 600;
    /** A small model may well report a success that it has not had. */
    private static final String CONCLUSION = "\nIts own account is unverified, and may be wrong. It concluded: ";
    private static final Pattern CHANGED_FILE = Pattern.compile("(?m)^diff --git .* \"?b/(.*?)\"?$");

    private TurnReports() {}

    /** A step's path, and its model if the task names one. */
    static String name(Task task, String path) {
        var model = StepModels.of(task, path);
        return path + (model.isEmpty() ? "" : " (" + model + ")");
    }

    /** Why a candidate whose turn is over has not ended the vote. It continues the word "because". */
    static String whyNot(Task task, Step candidate, Proofs proofs) {
        var verdict = proofs.verdicts().get(candidate.path());
        var check = VoteSteps.check(task, candidate);
        String why;
        if (VoteSteps.hasGivenUp(task, candidate)) {
            why = "it has changed no file, and says: " + candidate.resultOrEmpty();
        } else if (verdict != null) {
            why = verdict.summary();
        } else if (check != null) {
            why = "its patch has failed the check" + Progress.clause(task, candidate);
        } else {
            why = "it has failed: " + Optional.ofNullable(candidate.end()).map(Step.End::message).orElse("");
        }
        return Excerpts.line(why, MAX_REASON_BYTES)
                + Progress.keptRound(task, candidate).map(kept -> "; " + kept).orElse("");
    }

    /** What a candidate learns of those before it, in at most 2 KiB for each, and whose changes its files have. Empty: it is the first, or the candidates work at once. */
    public static Optional<String> notesFor(Task task, String path) {
        if (!PatchSettings.takesTurns(task) || !path.startsWith(StepKey.CANDIDATE)) {
            return Optional.empty();
        }
        var proofs = new Proofs(task);
        var handOver = Progress.handedOn(task, path).map(from -> handOver(from) + objection(task, from));
        return Turns.begun(task)
                .stream()
                .filter(step -> VoteSteps.number(step.path()) < VoteSteps.number(path))
                .filter(step -> step.hasCompleted() || step.work().bestRound() != null)
                .map(step -> Excerpts.head(note(task, step, proofs, handOver.isPresent()), MAX_NOTE_BYTES - 2))
                .reduce((earlier, later) -> earlier + "\n\n" + later)
                .map(notes -> notes + DivisionPrompts.leftOut(task) + handOver.map(text -> "\n\n" + text).orElse(""));
    }

    /** The note on a candidate has only the beginning of a review in pieces, which may have several objections. */
    private static String objection(Task task, Progress.HandOver from) {
        var review = VoteSteps.current(task, VoteSteps.pathOf(StepKey.REVIEW, from.candidate()));
        var verdict = new Proofs(task).verdicts().get(from.changes());
        return review == null || verdict == null || !verdict.isDisputed()
                ? ""
                : " The check passes with your files, so only the reviewer's objection is left to resolve: "
                        + Excerpts.head(review.resultOrEmpty(), 2 * MAX_NOTE_BYTES);
    }

    private static String handOver(Progress.HandOver from) {
        return "Your files already have the changes of "
                + (from.changes().equals(from.candidate()) ? "" : "the best round of ") + "attempt "
                + (VoteSteps.number(from.candidate()) + 1)
                + ", and git diff shows them. You may keep, correct or undo each of them, and those that you keep are part of your patch."
                + (from.checkResult().isEmpty()
                        ? ""
                        : " This is how the check ends with your files now, unlike the result of the baseline. "
                                + from.checkResult());
    }

    private static String note(Task task, Step candidate, Proofs proofs, boolean handsOn) {
        var heading = "Attempt " + (VoteSteps.number(candidate.path()) + 1);
        var output = candidate.finalOutput();
        if (!candidate.hasCompleted()) {
            return heading + " did not count, because " + whyNot(task, candidate, proofs) + ".";
        }
        if (output == null || output.patchBytes() == 0) {
            return heading + " has failed, because it has changed no file." + CONCLUSION + candidate.resultOrEmpty();
        }
        var files = CHANGED_FILE.matcher(output.patch())
                .results()
                .map(file -> file.group(1))
                .collect(Collectors.joining(", "));
        var check = VoteSteps.check(task, candidate);
        return heading + " has changed " + Excerpts.head(files, MAX_FILES_BYTES)
                + (handsOn ? "." : ". Your files do not have these changes.")
                + "\nIt did not count, because " + whyNot(task, candidate, proofs) + "."
                + (check == null || check.hasCompleted()
                        ? ""
                        : " The check's output ended with:\n" + Excerpts.tail(check.resultOrEmpty(), MAX_OUTPUT_BYTES))
                + CONCLUSION + candidate.resultOrEmpty();
    }

    /** What happens now, for the status of a running task. Empty: no turn is under way. */
    public static Optional<String> progress(Task task) {
        var begun = task.terminal() || !PatchSettings.takesTurns(task) ? List.<Step>of() : Turns.begun(task);
        if (begun.isEmpty() || task.winner().isPresent()) {
            return Optional.empty();
        }
        var present = begun.getLast();
        var review = VoteSteps.pathOf(StepKey.REVIEW, present.path());
        var now = VoteSteps.current(task, review) != null
                ? name(task, review) + " reviews the patch of " + present.path()
                : present.end() == null
                        ? name(task, present.path()) + " works"
                        : "the check runs with the patch of " + name(task, present.path());
        var before = begun.size() == 1 ? null : begun.get(begun.size() - 2);
        return Optional.of(before == null
                ? now
                : now + "; " + before.path() + " did not count, because " + whyNot(task, before, new Proofs(task)));
    }
}
