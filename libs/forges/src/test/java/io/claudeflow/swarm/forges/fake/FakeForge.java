package io.claudeflow.swarm.forges.fake;

import io.claudeflow.swarm.forges.BranchRule;
import io.claudeflow.swarm.forges.Branches;
import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.Reviews;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A {@link FakeRepository} as the owner of one token sees it.
 *
 * @param user empty if the token is not valid
 */
record FakeForge(FakeServer server, FakeRepository repository, String user, boolean readOnly) implements Forge {
    @Override
    public void checkAccess(boolean issues) {
        run("checkAccess", () -> {
            require(!repository.has("archived"), "the repository is archived");
            require(repository.has("has_pull_requests"), "pull requests are turned off");
            require(!issues || repository.has("has_issues"), "issues are turned off");
            requireRightToPush();
            require(repository.hasHistory || !repository.branches.isEmpty(), "the repository is empty");
        });
    }

    @Override
    public String defaultBranch() {
        return call("defaultBranch", () -> repository.defaultBranch);
    }

    @Override
    public Branches branches() {
        return new FakeBranches(this, repository);
    }

    @Override
    public Optional<PullRequest> newestPullRequest(String branch) {
        return call("newestPullRequest", () -> newestFirst(branch).findFirst().map(FakeForge::view));
    }

    @Override
    public int countOpenPullRequests(String branchPrefix) {
        return call("countOpenPullRequests",
                () -> (int) repository.pullRequests.stream()
                        .filter(one -> one.isOpen() && one.branch.startsWith(branchPrefix))
                        .count());
    }

    @Override
    public Opened open(Proposal proposal) {
        return call("open", () -> {
            requireRightToPush();
            var opened = newestFirst(proposal.branch()).filter(FakeRepository.PullRequest::isOpen)
                    .findFirst()
                    .orElseGet(() -> create(proposal));
            var warnings = new ArrayList<String>();
            for (var label : proposal.labels()) {
                if (!repository.labels.contains(label)) {
                    warnings.add(
                            "The server has not taken the label '" + label + "'; check that the repository has it.");
                } else if (!opened.labels.contains(label)) {
                    opened.label(label, user);
                }
            }
            return new Opened(view(opened), List.copyOf(warnings));
        });
    }

    private FakeRepository.PullRequest create(Proposal proposal) {
        Stream.of(proposal.branch(), proposal.base())
                .forEach(name -> require(repository.branches.containsKey(name), "there is no branch " + name));
        var created = repository.openPullRequest(proposal.branch(), proposal.base());
        var line = proposal.title().replaceAll("\\s+", " ").strip();
        created.title = line.startsWith(server.draftMark()) ? '"' + line + '"' : line;
        created.description = proposal.description();
        created.author = user;
        created.draft = proposal.draft();
        created.tip = repository.tip(proposal.branch()).id();
        return created;
    }

    private Stream<FakeRepository.PullRequest> newestFirst(String branch) {
        return repository.pullRequests.reversed().stream().filter(one -> one.branch.equals(branch));
    }

    private static PullRequest view(FakeRepository.PullRequest stored) {
        return new PullRequest(stored.number, stored.url(), stored.state, stored.base, stored.tip, stored.description);
    }

    @Override
    public void describe(long pullRequest, String description) {
        run("describe", () -> repository.pullRequest(pullRequest).edit(description));
    }

    @Override
    public void close(long pullRequest, String description) {
        run("close", () -> {
            repository.pullRequest(pullRequest).edit(description);
            repository.pullRequest(pullRequest).state = PullRequest.State.CLOSED;
        });
    }

    @Override
    public List<BranchRule> rules(String branch) {
        return call("rules", () -> Stream.concat(repository.rules.stream(), repository.forbiddenPrefixes.stream()
                .filter(branch::startsWith)
                .map(prefix -> new BranchRule(BranchRule.Subject.PUSH,
                        "the rule '" + prefix + "*' forbids pushing to " + branch)))
                .toList());
    }

    @Override
    public Reviews reviews() {
        return new FakeReviews(this, repository);
    }

    @Override
    public boolean hasLabel(String label) {
        return call("hasLabel", () -> repository.labels.stream().anyMatch(label::equalsIgnoreCase));
    }

    @Override
    public List<Issue> issues(String label) {
        return call("issues", () -> repository.issues.stream()
                .filter(issue -> issue.open && issue.present.contains(label))
                .map(issue -> new Issue(issue.number, issue.title, issue.text, String.valueOf(issue.version),
                        issue.confidential))
                .toList());
    }

    @Override
    public Optional<Labeling> labeling(long issue, String label, Predicate<String> trusted) {
        return call("labeling", () -> Optional.ofNullable(repository.issue(issue).labelings.get(label)));
    }

    @Override
    public boolean mayWrite(String name) {
        return call("mayWrite", () -> repository.writers.contains(name));
    }

    @Override
    public Optional<String> whyWritersAreUnknown() {
        return repository.whyWritersAreUnknown;
    }

    @Override
    public List<Comment> comments(long issue) {
        return call("comments", () -> repository.issue(issue).comments.stream()
                .map(comment -> new Comment(comment.id(), comment.user(), comment.user().equals(user),
                        repository.bots.contains(comment.user()), comment.text()))
                .toList());
    }

    @Override
    public void comment(long issue, String text) {
        run("comment", () -> repository.issue(issue).comment(user, text));
    }

    @Override
    public void editComment(long issue, long comment, String text) {
        run("editComment", () -> repository.issue(issue).comments
                .replaceAll(stored -> stored.id() == comment
                        ? new FakeRepository.Comment(comment, stored.user(), text)
                        : stored));
    }

    void run(String method, Runnable action) {
        var _ = call(method, () -> {
            action.run();
            return true;
        });
    }

    /** Every method goes through here, so that a test can count the calls and make them fail. */
    <T> T call(String method, Supplier<T> action) {
        server.receive(method);
        synchronized (repository) {
            require(!user.isEmpty(), "check that the token is valid");
            return action.get();
        }
    }

    void requireRightToPush() {
        require(!readOnly && repository.writers.contains(user), "the token needs the right to push");
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw ForgeException.refused(problem);
        }
    }
}
