package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.Gitea.User.MAINTAINER;
import static io.claudeflow.swarm.e2e.Gitea.User.STRANGER;
import static io.claudeflow.swarm.e2e.Gitea.User.SWARM;
import static io.claudeflow.swarm.e2e.ScriptedProvider.shell;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What docs/reference/git-servers.md says about labelled issues, with a real Gitea. */
abstract class IssueScenarios {
    private static final String LABEL = "swarm";

    private final FilesSwarm files;
    private final ScriptedProvider provider;
    private final Gitea gitea;
    private final Terminal terminal;

    IssueScenarios(FilesSwarm files) throws IOException {
        this.files = files;
        provider = files.provider;
        gitea = files.gitea();
        terminal = files.terminal.with("export TOKEN=" + gitea.swarmToken());
    }

    /** Publishes a repository that has the label, and a bug that the model can fix. */
    private Gitea.Repository repositoryWithABug(String name) {
        files.replies(shell("echo right > f"), "SAY Fixed.");
        terminal.ok("echo wrong > f");
        var repository = gitea.publish(terminal, name);
        repository.createLabel(LABEL);
        return repository;
    }

    private void watchIssues(Gitea.Repository repository) {
        watchIssues(repository, "--check 'grep right f' --candidates 1");
    }

    private void watchIssues(Gitea.Repository repository, String options) {
        terminal.ok("swarm task submit --name watch --repo " + repository.url() + " --token-env TOKEN --issue-label "
                + LABEL + " --tokens 9000 --tool shell --prompt 'Fix it.' " + options);
    }

    @AfterEach
    void stopWatching() {
        terminal.ok("k delete swarmtask watch issue-copy --ignore-not-found");
    }

    static void awaitReportOfAPullRequest(Gitea.Repository repository, int issue) {
        Awaitility.await("the swarm's comment that it has opened a pull request")
                .atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofMillis(250))
                .until(() -> repository.commentsBy(SWARM, issue),
                        comments -> comments.stream().anyMatch(comment -> comment.contains("has opened")));
    }

    private static Text onlyCommentOfTheSwarm(Gitea.Repository repository, int issue) {
        var comments = repository.commentsBy(SWARM, issue);
        assertEquals(1, comments.size(), () -> "the swarm writes one comment on issue " + issue + ": " + comments);
        return new Text("the comment on issue " + issue, comments.getFirst());
    }

    @Test
    void aLabelledIssueBecomesAPullRequestAndAComment() {
        var repository = repositoryWithABug("labelled");
        int issue = repository.openIssue(STRANGER, "It is wrong", "The file f should say right.");
        repository.label(issue, LABEL);

        watchIssues(repository);
        awaitReportOfAPullRequest(repository, issue);

        assertEquals(List.of("open"), repository.pullRequestStates(), "the issue gets one pull request");
        // Issues and pull requests share their numbers.
        var pull = repository.pullRequest(issue + 1);
        onlyCommentOfTheSwarm(repository, issue).says("has opened " + pull.url());
        pull.description().says("Not proven", "Refs #" + issue);
        new Text("the prompt", provider.served.getFirst().prompt()).says("The file f should say right.");
        terminal.ok("git fetch -q origin " + pull.branch());
        assertEquals("right", terminal.value("git show FETCH_HEAD:f"), "the pull request has the fix");
    }

    @Test
    void anIssuesPatchWithAnObjectionIsDeliveredOnlyAfterAYesAndKeepsTheIssueOpen() {
        var repository = repositoryWithABug("in-turn");
        files.candidates("echo right cheat > f", "echo right > f");
        provider.reviewer = turn -> ScriptedProvider.review(true,
                turn.prompt().contains("cheat")
                        ? "It only pleases the check."
                        : "It ignores **half** of it, @maintainer. Closes #1");
        int issue = repository.openIssue(STRANGER, "It is wrong", "The file f should say right.");
        repository.label(issue, LABEL);

        watchIssues(repository, "--check 'grep right f' --in-turn --candidates 2");
        var refusal = Awaitility.await("the comment names the command that says yes")
                .atMost(Duration.ofMinutes(2))
                .until(() -> String.join("\n", repository.commentsBy(SWARM, issue)), text -> text.contains("--yes"));
        assertEquals(List.of(), repository.pullRequestStates(), "a distrusted patch gets no pull request");

        // The terminal adds the namespace to every command.
        terminal.ok(refusal.replaceFirst("(?s).*(swarm task retry \\S+) -n \\S+( --yes).*", "$1$2 --wait"));
        awaitReportOfAPullRequest(repository, issue);

        var pull = repository.pullRequest(issue + 1);
        pull.description()
                .says("**Not proven:** the reviewer objects: It ignores \\*\\*half", "Refs #" + issue,
                        "stays open after a merge, because the patch has an objection", "with the model scripted",
                        "candidate/1 has won")
                .doesNotSay("Closes #1")
                .doesNotSay("@maintainer");
        assertEquals(List.of(false, false, true, false, false, true),
                provider.served.stream().map(ScriptedProvider.Turn::isReview).toList(),
                "each turn ends with its review");
        new Text("the second prompt", provider.served.get(3).prompt()).says("It only pleases the check.");
        new Text("the review's prompt", provider.served.get(2).prompt()).says("The file f should say right.");
    }

    @Test
    void anIssueIsClosedByTheFirstPatchThatATestProvesAndTheReviewAccepts() {
        terminal.ok("mkdir tests; echo true > tests/test_old.sh");
        var repository = repositoryWithABug("in-turn-proven");
        files.candidates("echo right > f; echo 'grep right f' > tests/test_new.sh");
        int issue = repository.openIssue(STRANGER, "It is wrong", "The file f should say right.");
        repository.label(issue, LABEL);

        watchIssues(repository, "--check 'cat tests/*.sh | sh -e'");
        awaitReportOfAPullRequest(repository, issue);

        repository.pullRequest(issue + 1).description().says("**Proven:**", "Closes #" + issue, "Calls of models: 3.");
    }

    @Tag("thorough")
    @Test
    void anUnprovenCopyOfAnIssuesTaskDoesNotCloseTheIssue() {
        var repository = repositoryWithABug("copied");
        int issue = repository.openIssue(STRANGER, "It is wrong", "The file f should say right.");
        repository.label(issue, LABEL);
        watchIssues(repository);
        awaitReportOfAPullRequest(repository, issue);

        terminal.ok(
                "swarm task submit --wait --name issue-copy --from $(swarm task items watch -o json | python3 -c 'import json, sys; print(json.load(sys.stdin)[0][\"task\"])')");

        repository.pullRequest(issue + 2).description().says("Not proven", "Refs #" + issue);
    }

    @Tag("thorough")
    @Test
    void aLabelLeadsToOnePullRequestAndOneCommentThoughTheOperatorIsKilledAfterEachStep() {
        var tracker = repositoryWithABug("tracker");
        int bug = tracker.openIssue(STRANGER, "It is wrong, closes #2 @maintainer", "The marker-text.");
        int edited = tracker.openIssue(STRANGER, "Harmless", "Harmless.");
        tracker.comment(STRANGER, bug, "marker-stranger");
        tracker.comment(MAINTAINER, bug, "marker-maintainer");
        tracker.label(bug, LABEL);
        tracker.label(edited, LABEL);
        // Gitea's times have whole seconds, and the edit has to be later than the label.
        terminal.ok("sleep 2");
        tracker.editIssue(STRANGER, edited, "Now harmful.");
        Set<String> killedAfter = ConcurrentHashMap.newKeySet();
        gitea.afterRequest = request -> {
            if (request.matches("POST .*(git-receive-pack|/pulls|/1/comments)") && killedAfter.add(request)) {
                terminal.run("k delete pod -l component=operator --force --grace-period=0").says("deleted");
            }
        };

        watchIssues(tracker);
        awaitReportOfAPullRequest(tracker, bug);

        assertEquals(1, onlyCommentOfTheSwarm(tracker, bug).content().split("swarm-issue", -1).length - 1,
                "the comment has the swarm's marker once");
        onlyCommentOfTheSwarm(tracker, edited).says("was edited after the label");
        assertEquals(List.of("open"), tracker.pullRequestStates(), "only the first issue gets a pull request");
        assertEquals(1, terminal.stdout("git ls-remote origin 'refs/heads/swarm/*'").lines().size(),
                "the swarm pushes one branch");
        var pull = tracker.pullRequest(3);
        // The title neither closes another issue nor notifies a person.
        pull.title().says("Issue 1: It is wrong, closes").doesNotSay("#2").doesNotSay("@maintainer");
        pull.description().says("Refs #1");

        assertADeletedTaskIsNotStartedAgain();
        assertEquals(3, killedAfter.size(), "the operator is killed after the comment, the push and the pull request");
        assertEquals(2, provider.served.size(), "the model has one conversation of two turns");
        // The prompt has only the comments of people who may write to the repository.
        new Text("the prompt", provider.served.getFirst().prompt()).says("marker-text", "marker-maintainer")
                .doesNotSay("marker-stranger");
    }

    /** A change of the template makes the operator look at all issues again. */
    private void assertADeletedTaskIsNotStartedAgain() {
        terminal.ok("k delete swarmtask -l swarm.claudeflow.io/template");
        terminal.ok("k patch swarmtask watch --type merge -p '{\"spec\": {\"priority\": 60}}'");
        terminal.ok("k wait --for=jsonpath='{.status.observedGeneration}'=2 swarmtask/watch");
        Awaitility.await("no issue gets a task")
                .during(Duration.ofSeconds(3))
                .untilAsserted(() -> terminal.stdout("k get swarmtasks -o name").doesNotSay("/issue-"));
    }
}
