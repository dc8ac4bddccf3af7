package io.claudeflow.swarm.mesh.agent;

/**
 * What the hive-mind and an agent agree on for the review of a patch. The ledger has only {@link OutputLimits#MAX_PATCH_CHARS} of a patch, so the
 * agent fetches a longer patch from the shared memory, reviews it in pieces, and combines the verdicts into the step's result.
 */
public final class PatchReview {
    /** The result of a step whose edits are checked although the budget has stopped its model. The ledger stores this text, so it must not change. */
    public static final String UNFINISHED = "The model has given no answer, because the budget has ended its work.";
    /** The parameter of the review's step that has the patch. */
    public static final String PATCH = "patch";
    /** The parameter with the task's prompt and parameters. */
    public static final String REQUEST = "request";
    /** The parameter that says what the patch removes, skips or turns off. It is missing if the patch does none of that. */
    public static final String FINDING = "finding";
    /** Ends the parameter {@link #PATCH} if the ledger has only a part of the patch. */
    public static final String CUT = "\n[Parts of the patch are left out.]";
    /** The first field of the step's result, if the agent has fetched the whole patch and the model has read all of it. It is stored. */
    public static final String WHOLE_PATCH = "wholePatch";

    private PatchReview() {}

    /** The schema of a review forbids that field, so only the agent can have written it. */
    public static boolean hasReadWholePatch(String result) {
        return result.startsWith("{\"" + WHOLE_PATCH + "\":true");
    }
}
