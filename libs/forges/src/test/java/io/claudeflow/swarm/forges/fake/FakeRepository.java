package io.claudeflow.swarm.forges.fake;

import io.claudeflow.swarm.forges.BranchRule;
import io.claudeflow.swarm.forges.Branches;
import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.JobLog;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.forges.contract.Clone;
import io.claudeflow.swarm.kit.text.Sha256;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The state of a repository on a {@link FakeServer}. A test changes it to play the part of a person, and reads it to see what the swarm has done. The
 * calls of a {@link FakeForge} lock this object, so a test may use the fields whenever no call is under way.
 */
public final class FakeRepository {
    public final String url;
    /** The users who may push. */
    public final Set<String> writers = new HashSet<>(Set.of("maintainer", "swarm"));
    /** The users that the server marks as programs. */
    public final Set<String> bots = new HashSet<>();
    public final Set<String> protectedBranches = new HashSet<>();
    /** A rule forbids the branches whose names begin like this. Only {@link Forge#rules} looks at it. */
    public final Set<String> forbiddenPrefixes = new HashSet<>();
    /** Further rules, which hold for all branches. */
    public final List<BranchRule> rules = new ArrayList<>();
    /** What each push finds in its base. */
    public final List<Branches.Hooks> hooks = new ArrayList<>();
    /** What has become of the lines of comments. Other lines are unchanged. */
    public final Map<Reviews.Span, Reviews.Excerpt> excerpts = new HashMap<>();
    /** What the token may not read of statuses and checks. */
    public final List<String> checkWarnings = new ArrayList<>();
    /** The logs of jobs by their ids. */
    public final Map<Long, JobLog> logs = new HashMap<>();
    /** Gives the times of events on pull requests. */
    public InstantSource clock = InstantSource.system();
    /** The labels that the repository has. */
    public final Set<String> labels = new HashSet<>(Set.of("swarm"));
    public final List<Issue> issues = new ArrayList<>();
    public final List<PullRequest> pullRequests = new ArrayList<>();
    public String defaultBranch = "main";
    /** Why the server does not know all who may push. */
    public Optional<String> whyWritersAreUnknown = Optional.empty();

    final Map<String, Boolean> settings = new HashMap<>(
            Map.of("archived", false, "has_pull_requests", true, "has_issues", true));
    /** Whether it counts as not empty even without a branch, which spares most tests a first commit. */
    boolean hasHistory = true;
    final Map<String, Commit> commits = new HashMap<>();
    final Map<String, Commit> branches = new HashMap<>();
    private long lastId;

    /**
     * A commit with all files of its tree, by their paths.
     *
     * @param parent empty for the first commit
     * @param time in RFC 3339, or empty for a person's commit
     */
    public record Commit(String parent, Map<String, Clone.File> files, String message, String time, boolean bySwarm) {
        public String tree() {
            return hash(new TreeMap<>(files).toString());
        }

        public String id() {
            return hash(List.of(parent, tree(), message, time, bySwarm).toString());
        }

        private static String hash(String text) {
            return Sha256.hex(text).substring(0, 40);
        }
    }

    /** A review of a pull request. */
    public record Review(long id, String user, Verdict verdict, String text, Instant time) {
        /** What the reviewer has decided. */
        public enum Verdict {
            APPROVE,
            REQUEST_CHANGES,
            COMMENT
        }
    }

    /** The last time that a label was set on a pull request. */
    record LabelEvent(long id, String user, Instant time) {}

    /** A comment on an issue or a pull request. */
    public record Comment(long id, String user, String text) {}

    /** An issue, with what people can do to it. */
    public final class Issue {
        public final long number = nextNumber();
        public final List<Comment> comments = new ArrayList<>();
        /** The last event of each label that the issue has or had. */
        public final Map<String, Forge.Labeling> labelings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        public boolean open = true;
        public boolean confidential;

        final Set<String> present = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        String title = "";
        String text = "";
        long version;

        public Issue label(String label, String user) {
            present.add(label);
            labelings.put(label, new Forge.Labeling(String.valueOf(++lastId), user, false));
            version++;
            return this;
        }

        public void unlabel(String label) {
            present.remove(label);
        }

        public void comment(String user, String content) {
            comments.add(new Comment(++lastId, user, content));
            version++;
        }

        public void edit(String newTitle, String newText) {
            title = newTitle;
            text = newText;
            labelings.replaceAll((_, last) -> new Forge.Labeling(last.id(), last.user(), true));
            version++;
        }
    }

    /** A pull request. Its tip follows its branch while it is open. */
    public final class PullRequest {
        public final long number = nextNumber();
        public final List<String> labels = new ArrayList<>();
        public Forge.PullRequest.State state = Forge.PullRequest.State.OPEN;
        public String branch = "";
        public String base = "";
        public String tip = "";
        public String title = "";
        public String description = "";
        public boolean draft;
        public String author = "swarm";
        public Instant opened = clock.instant();
        public boolean fromFork;
        /** NO leaves it to the commits: they conflict if the branch and the base have changed one file in different ways. */
        public Reviews.Conflict conflict = Reviews.Conflict.NO;
        /** Empty leaves it to the commits. */
        public String diff = "";
        public final List<Comment> comments = new ArrayList<>();
        /** Removing one dismisses it. */
        public final List<Review> reviews = new ArrayList<>();
        /** The comments on files. Removing one resolves it. */
        public final List<Reviews.Remark> remarks = new ArrayList<>();
        public final List<Reviews.FailedCheck> failedChecks = new ArrayList<>();

        final Map<String, LabelEvent> labelEvents = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Instant edited = Instant.MIN;

        public PullRequest label(String label, String user) {
            labels.remove(label);
            labels.add(label);
            labelEvents.put(label, new LabelEvent(++lastId, user, clock.instant()));
            return this;
        }

        public PullRequest requestChanges(String user, String text) {
            return review(user, Review.Verdict.REQUEST_CHANGES, text);
        }

        public PullRequest review(String user, Review.Verdict verdict, String text) {
            reviews.add(new Review(++lastId, user, verdict, text, clock.instant()));
            return this;
        }

        public PullRequest remark(String user, String path, int line, String text) {
            remarks.add(new Reviews.Remark(user, bots.contains(user), path,
                    line == 0 ? List.of() : List.of(new Reviews.Span(path, "", false, line, line, "")), text));
            return this;
        }

        public void comment(String user, String content) {
            comments.add(new Comment(++lastId, user, content));
        }

        public void edit(String newDescription) {
            description = newDescription;
            edited = clock.instant();
        }

        public String url() {
            return url + "/pulls/" + number;
        }

        boolean isOpen() {
            return state == Forge.PullRequest.State.OPEN;
        }
    }

    FakeRepository(String url) {
        this.url = url;
    }

    /** Issues and pull requests share their numbers. */
    private long nextNumber() {
        return issues.size() + pullRequests.size() + 1L;
    }

    public Issue openIssue(String title, String text) {
        var issue = new Issue();
        issue.edit(title, text);
        issues.add(issue);
        return issue;
    }

    public PullRequest openPullRequest(String branch, String base) {
        var pullRequest = new PullRequest();
        pullRequest.branch = branch;
        pullRequest.base = base;
        pullRequest.tip = branches.containsKey(branch) ? tip(branch).id() : "";
        pullRequests.add(pullRequest);
        return pullRequest;
    }

    public Issue issue(long number) {
        return issues.stream().filter(issue -> issue.number == number).findFirst().orElseThrow();
    }

    public PullRequest pullRequest(long number) {
        return pullRequests.stream().filter(pullRequest -> pullRequest.number == number).findFirst().orElseThrow();
    }

    public Set<String> branchNames() {
        return Set.copyOf(branches.keySet());
    }

    public Commit tip(String branch) {
        return Objects.requireNonNull(branches.get(branch), branch);
    }

    /** Points the branch to the commit, and returns the commit's id. */
    String move(String branch, Commit commit) {
        commits.put(commit.id(), commit);
        branches.put(branch, commit);
        pullRequests.stream()
                .filter(one -> one.isOpen() && one.branch.equals(branch))
                .forEach(one -> one.tip = commit.id());
        return commit.id();
    }

    boolean has(String setting) {
        return settings.getOrDefault(setting, false);
    }
}
