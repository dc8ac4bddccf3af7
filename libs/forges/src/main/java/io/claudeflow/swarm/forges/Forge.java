package io.claudeflow.swarm.forges;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One repository on GitHub, GitLab, Gitea or Forgejo, as the owner of one token sees it. Any virtual thread; all methods block, and throw
 * {@link ForgeException}. A list has all pages. GitLab's merge requests are pull requests here, and numbers are those that people see.
 */
public interface Forge {
    /** Opens repositories. It remembers what it has learned about each host, such as its kind and its rate limit. */
    interface Factory {
        /** @param url as git would clone it, with or without {@code .git} */
        Forge open(String url, Credentials credentials);
    }

    /** @param username for git; empty: the usual one for a token */
    record Credentials(String username, String token) {
        @Override
        public String toString() {
            return "Credentials[****]";
        }
    }

    /** @param branchTip the last commit of its branch */
    record PullRequest(long number, String url, State state, String base, String branchTip, String description) {
        /** A closed one was not merged. */
        public enum State {
            OPEN,
            CLOSED,
            MERGED
        }
    }

    /** The title has no mark for a draft; the adapter adds it. */
    record Proposal(String branch, String base, String title, String description, boolean draft, List<String> labels) {}

    /** @param warnings what the server has not taken, such as the draft or a label */
    record Opened(PullRequest pullRequest, List<String> warnings) {}

    /**
     * @param version changes whenever the issue gets a label, a comment or another text
     * @param confidential whether fewer people may read the issue than a pull request
     */
    record Issue(long number, String title, String text, String version, boolean confidential) {}

    /**
     * The last time that a label was set on an issue.
     *
     * @param id the same for each reader, and new each time that the label is set
     * @param editedSince whether the issue's title or text may have been changed since then
     */
    record Labeling(String id, String user, boolean editedSince) {}

    /**
     * A comment on an issue or a pull request.
     *
     * @param own whether the owner of the token has written it
     * @param bot whether the server marks the user as a program
     */
    record Comment(long id, String user, boolean own, boolean bot, String text) {
        /** Whether it has the mark of the comments in which a swarm reports on its tasks. */
        public boolean isReport() {
            return text.startsWith("<!-- swarm-");
        }
    }

    /**
     * Fails unless the token may push and open pull requests, as far as the server says so without a change. The message names the missing right.
     * It also fails if the repository is empty.
     *
     * @param issues whether it also has to read issues and comment on them
     */
    void checkAccess(boolean issues);

    String defaultBranch();

    /** Its pull requests with their labels, reviews and checks. */
    Reviews reviews();

    Branches branches();

    /**
     * The rules that a push to that branch has to obey, as far as the server shows them. The branch does not have to exist, and no branch is changed.
     * Rules that the token may bypass are left out.
     */
    List<BranchRule> rules(String branch);

    /** The newest pull request from that branch of this repository, in any state. It is found also after its branch was deleted. */
    Optional<PullRequest> newestPullRequest(String branch);

    /** The number of open pull requests from the branches of this repository whose names begin like this. */
    int countOpenPullRequests(String branchPrefix);

    /** Returns the open pull request from that branch if there is one already. */
    Opened open(Proposal proposal);

    void describe(long pullRequest, String description);

    /** Closes it and replaces its description, in one request. Its branch stays. */
    void close(long pullRequest, String description);

    /** Whether issues and pull requests can get that label, in any case of its letters. True if the server does not say. */
    boolean hasLabel(String label);

    /** The open issues with that label, in any case of its letters. Oldest first, without pull requests. */
    List<Issue> issues(String label);

    /**
     * Empty if the server has no record of it yet.
     *
     * @param trusted the users who are not suspected of hiding an edit, where the server keeps no history of an issue's text
     */
    Optional<Labeling> labeling(long issue, String label, Predicate<String> trusted);

    /** Whether that user is known to be allowed to push to the repository. */
    boolean mayWrite(String user);

    /** Why {@link #mayWrite} may be false for people who may push. Empty if the server says exactly who may. */
    default Optional<String> whyWritersAreUnknown() {
        return Optional.empty();
    }

    /** Why edited comments and reviews have a notice in the place of their text. Empty if only people who may push can edit those of others. */
    default Optional<String> whyEditsAreLeftOut() {
        return Optional.empty();
    }

    /** Oldest first, without the server's own notes. */
    List<Comment> comments(long issue);

    void comment(long issue, String text);

    void editComment(long issue, long comment, String text);
}
