package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.stream.IntStream;

/** Which of a task's models does a step, and how much of the task's budget it may use. An empty name stands for the agent's own model. */
public final class StepModels {
    private static final double CHEAPER_SHARE = 1.0 / 3;
    /** The rest is kept for the review. */
    private static final double SHARE_BEFORE_REVIEW = 0.9;

    private StepModels() {}

    /** The first candidate gets the first model, and so on. The parts and their merge count as the first candidate. The last model repeats, and does every other step. */
    public static String of(Task task, String path) {
        var models = task.spec().llm().models();
        if (models.isEmpty()) {
            return "";
        }
        return StepKey.makesPatch(path) && usesCheaperModels(task)
                ? models.get(Math.clamp(position(task, path), 0, models.size() - 1))
                : models.getLast();
    }

    /** How many candidates with a model come before that step. It is negative for the merge. */
    private static int position(Task task, String path) {
        return path.startsWith(StepKey.PART) ? 0 : VoteSteps.number(path) - Division.merges(task);
    }

    /** The number of the candidates, with the one that merges the parts. */
    static int candidates(Task task) {
        return PatchSettings.candidates(task.spec()) + Division.merges(task);
    }

    /** In turn, a cheaper model goes first only if the user's own check can tell that it has failed. */
    private static boolean usesCheaperModels(Task task) {
        return task.spec().votesOnPatches() && task.spec().checked()
                && (!PatchSettings.takesTurns(task) || VoteSteps.hasBaselineFailed(task));
    }

    /** Whether that candidate has the same model as the last one. */
    static boolean isLast(Task task, String candidate) {
        return of(task, candidate).equals(of(task, StepKey.CANDIDATE + (candidates(task) - 1)));
    }

    /** How many candidates before that one have the same model. */
    public static int repetition(Task task, String path) {
        return !path.startsWith(StepKey.CANDIDATE) || OlderVotes.lacksGroups(task)
                ? 0
                : (int) IntStream.range(Division.merges(task), VoteSteps.number(path))
                        .filter(number -> of(task, StepKey.CANDIDATE + number).equals(of(task, path)))
                        .count();
    }

    /** Whether the vote goes on without this step if it fails, so that there is nothing to retry. That holds for a review, a coordinator, and in turn for a cheaper model. */
    public static boolean isDispensable(Task task, String path) {
        return StepKey.isQuestion(path)
                || path.startsWith(StepKey.CANDIDATE) && PatchSettings.takesTurns(task) && !isLast(task, path);
    }

    /** The share of the task's budget, up to 1, that may have been spent when this step calls a model. */
    public static double budgetShare(Task task, String path) {
        if (!StepKey.makesPatch(path) || !PatchSettings.takesTurns(task)) {
            return 1;
        }
        return !path.startsWith(StepKey.PART) && !isLast(task, path)
                ? CHEAPER_SHARE
                : PatchSettings.wantsReview(task) ? SHARE_BEFORE_REVIEW : 1;
    }
}
