package io.claudeflow.swarm.forges;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The pull requests of a {@link Forge}, and what people and CI have said about them. Any virtual thread; all methods block, and throw
 * {@link ForgeException}. Labels are compared without regard to case. Nothing here is filtered by the rights of its author.
 *
 * <p>A poll calls {@link #open}, and asks for more only about a pull request whose version has changed. On GitHub, a list that has not changed does not
 * count towards the rate limit.
 */
public interface Reviews {
    /**
     * A pull request.
     *
     * @param own whether the owner of the token has opened it
     * @param branch the name of its branch, which is in another repository if it comes from a fork
     * @param tip the last commit of its branch. It can lag behind a push by some seconds
     * @param version changes whenever it gets a label, a review, a commit or another text. It may also change for no reason
     */
    record Pull(long number, String url, Forge.PullRequest.State state, String title, String description, String author,
            boolean own, Instant opened,
            List<String> labels, String branch, String tip, String base, boolean fromFork, String version) {
        public boolean hasLabel(String label) {
            return labels.stream().anyMatch(label::equalsIgnoreCase);
        }

        /** With the tip that git has, which does not lag. */
        public Pull at(String commit) {
            return new Pull(number, url, state, title, description, author, own, opened, labels, branch, commit, base,
                    fromFork, version);
        }
    }

    /** Whether a branch conflicts with its base. Servers find that out in the background, some seconds after a push to either of them. */
    enum Conflict {
        YES,
        NO,
        NOT_YET_KNOWN
    }

    /**
     * Something that asks for more work on a pull request.
     *
     * @param id the same for each reader, and different for all events of one pull request. It has only lower-case letters and digits
     * @param time by the server's clock, which may have only whole seconds
     * @param bot whether the server marks the user as a program. Gitea does so only for its own Actions
     * @param own whether the user is the owner of the token
     */
    record Event(String id, Kind kind, String user, Instant time, boolean bot, boolean own) {
        /** What the user has done. */
        public enum Kind {
            LABEL,
            CHANGES_REQUESTED
        }
    }

    /**
     * The text of a review, or a comment on a file.
     *
     * @param path empty for the text of a review
     * @param spans the lines that it is about; none for a whole file, and two for a range that has lines of both sides of the diff
     */
    record Remark(String user, boolean bot, String path, List<Span> spans, String text) {}

    /**
     * Lines of a file as a reviewer has seen them. They are counted from 1.
     *
     * @param commit in which they have these numbers; empty if the server does not say
     * @param inBase whether they are on the left side of the diff
     * @param text the lines, each with a line feed; empty if the server has not sent them with the comment
     */
    record Span(String path, String commit, boolean inBase, int first, int last, String text) {}

    /**
     * What has become of a {@link Span}.
     *
     * @param text the lines as they were reviewed; empty if they cannot be read
     * @param line where they begin in the last commit of the branch, or about where if they have changed; otherwise 0
     */
    record Excerpt(String text, Fate fate, int line) {
        /** That of lines in the base is unknown. */
        public enum Fate {
            UNCHANGED,
            CHANGED,
            FILE_GONE,
            UNKNOWN
        }
    }

    /**
     * A commit status, a check or a job of CI. The description and the address may be empty.
     *
     * @param job its id for {@link #log}; 0 if the server's API has no job for it
     */
    record FailedCheck(String name, String description, String url, long job) {
        public FailedCheck(String name, String description, String url) {
            this(name, description, url, 0);
        }
    }

    /** @param warnings what the token may not read, so that failures can be missing */
    record Checks(List<FailedCheck> failed, List<String> warnings) {}

    /** @param complete false if the text is only the beginning, or if the server has left files out */
    record Diff(String text, boolean complete) {}

    /** The open pull requests, including those from forks, oldest first. */
    List<Pull> open();

    /** The pull request with that number, in any state. */
    Optional<Pull> find(long number);

    Conflict conflict(long number);

    /**
     * Whether a rule of the server protects that branch. False if there is no such branch, and also if its rules are known to hold for all branches and to
     * let everybody push who may write. {@link Forge#rules} says whether the token may push.
     */
    boolean isProtected(String branch);

    /**
     * The last time that the label was set, even if it has been removed since, and the reviews that request changes. Oldest first. A review is left out
     * if it was dismissed or withdrawn, or if its author has approved or requested changes again since, even if that later review was dismissed.
     */
    List<Event> events(long number, String label);

    /**
     * The texts of reviews, and then the comments of the threads that are not resolved, thread by thread. Drafts are left out, and so are approvals,
     * dismissed reviews, and the texts of reviews whose author has approved since. On GitLab, the text of a review is one of the
     * {@link #comments}.
     */
    List<Remark> unresolved(long number);

    /** Finds these lines in the tip of the pull request. It reads their files, so ask only for those that are needed. */
    Map<Span, Excerpt> excerpts(Pull pull, Collection<Span> spans);

    /** What has failed in its newest run for the tip of the pull request. */
    Checks failedChecks(Pull pull);

    /** The end of the log of a job from {@link #failedChecks}, in at most that many bytes of UTF-8. It throws only at the token's rate limit. */
    JobLog log(long job, int maxBytes, Duration timeout);

    /** The changes of the pull request as a unified diff. It has at most that many bytes of UTF-8, and is cut at the end of a line. */
    Diff diff(long number, int maxBytes);

    /** Whether the title or the description may have been changed at that time or later. */
    boolean isEditedSince(long number, Instant time);

    /** The comments that belong to no file. Oldest first, without the server's own notes. */
    List<Forge.Comment> comments(long number);

    void comment(long number, String text);

    void editComment(long number, long comment, String text);

    /** Does nothing if the pull request does not have the label. */
    void removeLabel(long number, String label);
}
