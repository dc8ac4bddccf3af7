package io.claudeflow.swarm.mesh.hivemind;

/**
 * Identifies one attempt of a step, in leases, log entries and names.
 *
 * @param taskUid the task
 * @param path    empty for the task itself, else {@code sub/<name>}, {@code sub/<name>/<item number>} and so on
 * @param attempt from 1
 */
public record StepKey(String taskUid, String path, int attempt) {
    /** The path prefix of steps in which several agents answer the same task; followed by a number from 0. */
    public static final String CANDIDATE = "candidate/";
    /** The path prefix of steps that check the answer with the same number. */
    public static final String CHECK = "check/";
    /** The path of the step that runs the check on the unchanged inputs, before any candidate begins. */
    public static final String BASELINE = CHECK + "baseline";
    /** The path of the step that repeats a baseline that has failed, to see whether the check is flaky. */
    public static final String BASELINE_AGAIN = BASELINE + "-again";
    /** The path prefix of the steps in which a model reviews the patch of the candidate with the same number. */
    public static final String REVIEW = "review/";
    /** The path prefix of the step that runs the check with the winner's changed files made invalid; followed by the winner's number. */
    public static final String INVALID = CHECK + "invalid-";
    /** The path prefix of the step that runs the check with only the tests of a patch; followed by the number of a candidate with that patch. */
    public static final String PROOF = CHECK + "proof-";
    /** The path of the step in which a model divides a wide failure into parts. */
    public static final String COORDINATOR = "coordinator";
    /** The path prefix of the steps that fix the parts of a wide failure side by side; followed by a number from 0. */
    public static final String PART = "part/";
    /** The path prefix, instead of {@link #SUB}, of a duplicate step that is started because a subtask's step is slow. */
    public static final String HEDGE = "hedge/";
    /** The path prefix of subtasks' steps. */
    public static final String SUB = "sub/";

    /** The path of the step that runs {@link TaskSpec#onExit}. */
    public static final String EXIT = "onExit";

    /** The path of the candidate that a check is about. For the baseline, no step has that path. */
    public static String checkedBy(String check) {
        var prefix = check.startsWith(INVALID) ? INVALID : check.startsWith(PROOF) ? PROOF : CHECK;
        return CANDIDATE + check.substring(prefix.length());
    }

    /** Names the changes of a candidate's best earlier round, where the candidate's path names those of its last round. No step has that name. */
    public static String bestRoundOf(String candidate) {
        return candidate + "-best";
    }

    /** Names the stored output of one attempt of a check. The baseline has only one output, which its path names. */
    public static String outputOf(String check, int attempt) {
        return check.equals(BASELINE) ? check : check + "/" + attempt;
    }

    /** Whether that step is a candidate, a check, a review, a coordinator or a part. */
    public static boolean isOfVote(String path) {
        return path.startsWith(CANDIDATE) || path.startsWith(CHECK) || path.startsWith(REVIEW)
                || isOfDivision(path);
    }

    /** How people are shown the candidate whose patch is the merged parts of a divided fix. */
    public static String labelOfMerge(String candidate) {
        return candidate + " (the merged parts)";
    }

    /** Whether that step is a coordinator or a part. */
    public static boolean isOfDivision(String path) {
        return path.equals(COORDINATOR) || path.startsWith(PART);
    }

    /** Whether that step is one call of a model without tools and without files, whose prompt the hive-mind writes. */
    public static boolean isQuestion(String path) {
        return path.startsWith(REVIEW) || path.equals(COORDINATOR);
    }

    /** Whether that step is a candidate or a part, which have patches of their own. */
    public static boolean makesPatch(String path) {
        return path.startsWith(CANDIDATE) || path.startsWith(PART);
    }
}
