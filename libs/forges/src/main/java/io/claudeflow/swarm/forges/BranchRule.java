package io.claudeflow.swarm.forges;

/**
 * A rule of a server that binds the owner of a token on one branch.
 *
 * @param pattern a regular expression of RE2 that has to be found in the subject; empty if the subject is no text
 * @param negated whether the pattern must not be found instead
 * @param description names the rule and says what it demands, as a clause for a message
 */
public record BranchRule(Subject subject, String pattern, boolean negated, String description) {
    /** What a rule is about. */
    public enum Subject {
        /** No commit may be pushed. */
        PUSH,
        /** Commits have to be signed. */
        SIGNATURE,
        /** Neither a forced push nor a merge commit is allowed, so the branch cannot get a newer base. */
        HISTORY,
        BRANCH_NAME,
        /** The name of the author and committer. */
        AUTHOR_NAME,
        /** The address of the author and committer. */
        AUTHOR_ADDRESS,
        MESSAGE
    }

    public BranchRule(Subject subject, String description) {
        this(subject, "", false, description);
    }
}
