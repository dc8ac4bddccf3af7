package io.claudeflow.swarm.forges.contract;

import io.claudeflow.swarm.forges.Reviews;
import java.util.Map;

/** What people and CI do on the pull requests of a {@link TestServer}. */
public interface Reviewers {
    /** What a reviewer has decided. */
    enum Verdict {
        APPROVE,
        REQUEST_CHANGES,
        COMMENT
    }

    /** Submits a review with comments on lines of the file named file. A negative line is on the left side of the diff. */
    void review(String repository, long number, String user, Verdict verdict, String text, Map<Integer, String> lines);

    /** Answers in the thread that begins with that text. */
    void reply(String repository, long number, String user, String firstText, String text);

    /** Resolves the thread that begins with that text. */
    void resolve(String repository, long number, String firstText);

    /** Reports a status for the tip, with the description "about NAME" and the address https://ci.invalid/NAME. */
    void report(String repository, Reviews.Pull pull, String name, boolean passed);

    void protect(String repository, String branch);

    /** Adds a rule that keeps the user swarm from pushing to the branches whose names begin like this. */
    void forbid(String repository, String prefix);
}
