package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.Gitea.User.MAINTAINER;
import static io.claudeflow.swarm.e2e.Gitea.User.READER;
import static io.claudeflow.swarm.e2e.Gitea.User.STRANGER;
import static io.claudeflow.swarm.e2e.Gitea.User.SWARM;
import static io.claudeflow.swarm.e2e.ScriptedProvider.shell;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What docs/reference/git-servers.md says about reviews and labels on pull requests, with a real Gitea. */
abstract class ReviewScenarios {
    private static final String LABEL = "swarm";
    /** Issues and pull requests share their numbers. */
    private static final int ISSUE = 1;
    private static final int PULL = 2;
    private static final String REQUEST = "Please add a second line.";
    /** The requests with which a round changes something through Gitea's API, and their names. */
    private static final Map<String, String> STEPS = Map.of(
            "POST .*/" + PULL + "/comments", "comment",
            "PATCH .*/pulls/" + PULL, "description",
            "PATCH .*/comments/\\d+", "report",
            "DELETE .*/labels/.*", "label");

    private final FilesSwarm files;
    private final ScriptedProvider provider;
    private final Gitea gitea;
    private final Terminal terminal;

    ReviewScenarios(FilesSwarm files) throws IOException {
        this.files = files;
        provider = files.provider;
        gitea = files.gitea();
        terminal = files.terminal.with("export TOKEN=" + gitea.swarmToken());
    }

    @AfterEach
    void stopWatching() {
        terminal.ok("k delete swarmtask reviews --ignore-not-found");
    }

    @Test
    void aMaintainersReviewGetsOneCommitThatKeepsTheirsAndOtherReviewsGetNothing() {
        var repository = pullRequestForAnIssue("reviewed", "");
        var theirs = commitAsMaintainer(repository);
        var reviewsWereRead = new AtomicBoolean();
        gitea.afterRequest = request -> reviewsWereRead.compareAndSet(false, request.endsWith("/reviews"));
        beforeOnePoll(() -> {
            requestChangesAsOutsiders(repository);
            reviewsWereRead.set(false);
        });
        await("a poll of the reviews").untilTrue(reviewsWereRead);
        await("the reviews of outsiders start nothing").during(Duration.ofSeconds(2))
                .until(() -> repository.commentsBy(SWARM, PULL), List::isEmpty);

        beforeOnePoll(() -> {
            repository.failStatus(theirs, "lint", "marker-status");
            repository.requestChanges(MAINTAINER, PULL, "f", 1, REQUEST);
        });

        assertOneRoundHasAddedOneCommit(repository, theirs);
        new Text("the prompt", provider.served.getLast().prompt()).says("lint | marker-status");
        new Text("the comment", repository.commentsBy(SWARM, PULL).getFirst()).says("was not read");
    }

    @Tag("thorough")
    @Test
    void thereIsOneCommitAndOneCommentThoughTheOperatorIsKilledAfterEachStep() {
        // The maintainer is the last of the 200 people that a task may name.
        var repository = pullRequestForAnIssue("interrupted",
                IntStream.range(1, 200).mapToObj(number -> " --maintainer user" + number).collect(Collectors.joining())
                        + " --maintainer Maintainer");
        var theirs = commitAsMaintainer(repository);
        Set<String> killedAfter = ConcurrentHashMap.newKeySet();
        gitea.afterRequest = request -> {
            var step = outwardStep(request, repository, theirs);
            if (!step.isEmpty() && killedAfter.add(step)) {
                terminal.run("k delete pod -l component=operator --force --grace-period=0").says("deleted");
            }
        };

        beforeOnePoll(() -> {
            requestChangesAsOutsiders(repository);
            repository.requestChanges(MAINTAINER, PULL, "f", 1, REQUEST);
            repository.label(PULL, LABEL);
        });

        await("the removal of the label").until(() -> repository.labels(PULL), List::isEmpty);
        var polledAgain = new AtomicBoolean();
        await("the kill after the last step").until(() -> killedAfter.contains("label"));
        gitea.afterRequest = request -> polledAgain.compareAndSet(false, request.endsWith("/reviews"));
        await("a poll by the next operator").untilTrue(polledAgain);
        assertOneRoundHasAddedOneCommit(repository, theirs);
        assertEquals(Set.of("comment", "push", "description", "report", "label"), killedAfter,
                "the steps after which it was killed");
    }

    @Tag("thorough")
    @Test
    void theCauseOfAFailedWorkflowReachesTheModelThroughItsLogAndIsNotPublished() throws IOException {
        roundWithALog("logged", "[]", () -> {});
    }

    @Tag("thorough")
    @Test
    void aLogIsNotPublishedAfterAnApprovalAndARestartEither() throws IOException {
        roundWithALog("approved", "[\"shell\"]", () -> {
            var waiting = "k get swarmtasks -l swarm.claudeflow.io/template=" + files.uid("reviews")
                    + " | awk '/wants to call/ {print $1}'";
            var round = await("a call that needs an approval").until(() -> terminal.value(waiting),
                    found -> !found.isEmpty());
            files.kill(terminal
                    .stdout("k get pods -l 'component in (operator, hivemind)' --no-headers -o custom-columns=:metadata.name")
                    .lines());
            terminal.ok("approve " + round);
        });
    }

    /** @param approvedTools the round's {@code spec.approve}, as JSON */
    private void roundWithALog(String name, String approvedTools, Runnable duringTheRound) throws IOException {
        var cause = "policy 6417 demands a second line in f";
        terminal.ok(
                """
                        mkdir -p .gitea/workflows; cat > .gitea/workflows/ci.yml <<'END'
                        on: pull_request
                        jobs:
                          policy:
                            runs-on: host
                            steps:
                              - name: check
                                run: |
                                  seq 30000; echo DEPLOY_TOKEN=marker-$((6 * 7))
                                  grep -q second f || { printf '\\033[31mpolicy %d\\033[0m demands a second line in f\\n' $((6400 + 17)); exit 1; }
                              - name: clean up
                                if: always()
                                run: seq -f 'Removing the file %g' 60000
                        END""");
        var repository = pullRequestForAnIssue(name, " --review-logs");
        var runner = new GiteaRunner(gitea, repository, terminal);
        assertFalse(runner.runOneJob());
        // Gitea 1.25 lists jobs only for the owners of a repository.
        beforeOnePoll(() -> repository.label(PULL, LABEL));
        await("the end of a round without the log").until(() -> repository.labels(PULL), List::isEmpty);
        new Text("the comment", repository.commentsBy(SWARM, PULL).getFirst()).says("was not read", "owns");
        provider.served.clear();
        provider.model = turn -> turn.outputs().isEmpty()
                ? shell(turn.prompt().contains(cause) ? "echo second >> f" : "true")
                : "SAY I have added it, because " + cause + ".";

        beforeOnePoll(() -> {
            terminal.ok("k patch swarmtask reviews --type merge -p '{\"spec\": {\"approve\": " + approvedTools + "}}'");
            repository.letTheSwarmOwn();
            repository.label(PULL, LABEL);
        });
        duringTheRound.run();

        await("the end of the round").until(() -> repository.labels(PULL), List::isEmpty);
        new Text("the prompt", provider.served.getFirst().prompt()).says("DEPLOY_TOKEN=***\n" + cause + "\n")
                .doesNotSay("marker-42");
        assertTrue(runner.runOneJob(), "the workflow passes on the round's commit");
        for (var published : List.of(new Text("the comment", repository.commentsBy(SWARM, PULL).getLast()),
                repository.pullRequest(PULL).description(), terminal.stdout("git log -1 --format=%B"))) {
            published.says("I have added it").doesNotSay("6417").doesNotSay("was not read");
        }
    }

    /** The name of the change that a request has made on the server; empty if it has made none. */
    private String outwardStep(String request, Gitea.Repository repository, String tipBefore) {
        if (request.matches("POST .*/git-receive-pack")) {
            return terminal.value("git ls-remote origin refs/heads/" + repository.pullRequest(PULL).branch())
                    .startsWith(tipBefore) ? "" : "push";
        }
        return STEPS.entrySet()
                .stream()
                .filter(step -> request.matches(step.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
    }

    private static ConditionFactory await(String what) {
        return Awaitility.await(what).atMost(Duration.ofMinutes(10)).pollInterval(Duration.ofMillis(250));
    }

    /** The model fixes the issue, and later does what the review asks for. */
    private Gitea.Repository pullRequestForAnIssue(String name, String options) {
        provider.model = turn -> turn.outputs().isEmpty()
                ? shell(turn.prompt().contains(REQUEST) ? "echo second >> f" : "echo right > f")
                : "SAY Done.";
        terminal.ok("echo wrong > f");
        var repository = gitea.publish(terminal, name);
        repository.letTheReaderRead();
        repository.createLabel(LABEL);
        repository.label(repository.openIssue(STRANGER, "It is wrong", "The file f should say right."), LABEL);
        terminal.ok("swarm task submit --name reviews --repo " + repository.url() + " --token-env TOKEN --issue-label "
                + LABEL + " --reviews --tokens 9000 --tool shell --prompt 'Fix the issue.' --check 'grep right f'"
                + " --candidates 1" + options);
        await("the pull request").until(() -> repository.commentsBy(SWARM, ISSUE).toString().contains("has opened"));
        provider.served.clear();
        return repository;
    }

    /** Returns the commit. */
    private String commitAsMaintainer(Gitea.Repository repository) {
        var branch = repository.pullRequest(PULL).branch();
        terminal.ok(
                "git fetch -q origin %1$s; git reset -q --hard FETCH_HEAD; echo mine > mine; commit; git push -q origin HEAD:%1$s"
                        .formatted(branch));
        return terminal.value("git rev-parse HEAD");
    }

    private static void requestChangesAsOutsiders(Gitea.Repository repository) {
        for (var user : List.of(STRANGER, READER)) {
            repository.requestChanges(user, PULL, "f", 1, "marker-outsider");
            repository.comment(user, PULL, "marker-outsider");
        }
    }

    /** A suspended template does not poll, and one that is resumed polls at once. */
    private void beforeOnePoll(Runnable actions) {
        terminal.ok("""
                k patch swarmtask reviews --type merge -p '{"spec": {"suspend": true}}'
                k wait --for=jsonpath='{.status.phase}'=Suspended swarmtask/reviews --timeout=2m""");
        actions.run();
        terminal.ok("k patch swarmtask reviews --type merge -p '{\"spec\": {\"suspend\": false}}'");
    }

    private void assertOneRoundHasAddedOneCommit(Gitea.Repository repository, String theirs) {
        await("the end of the round").until(() -> repository.commentsBy(SWARM, PULL),
                comments -> comments.toString().contains("has added"));
        await("no second round").during(Duration.ofSeconds(2))
                .until(() -> repository.commentsBy(SWARM, PULL), comments -> comments.size() == 1);
        terminal.ok("git fetch -q origin " + repository.pullRequest(PULL).branch());
        new Text("the comment", repository.commentsBy(SWARM, PULL).getFirst())
                .says("has added the commit " + terminal.value("git rev-parse FETCH_HEAD"), "Done.");
        assertEquals(theirs, terminal.value("git rev-parse FETCH_HEAD^"), "one commit follows the maintainer's");
        assertEquals(List.of("mine", "right", "second"),
                terminal.stdout("git show FETCH_HEAD:mine FETCH_HEAD:f").lines(),
                "it keeps the maintainer's file, and has the requested line");
        assertEquals(List.of("open"), repository.pullRequestStates(), "there is no second pull request");
        assertEquals(2,
                terminal.stdout("k get swarmtasks -o name -l swarm.claudeflow.io/template=" + files.uid("reviews"))
                        .lines()
                        .size(),
                "there is one task for the issue, and one for the review");
        new Text("the prompt", provider.served.getFirst().prompt())
                .says("Fix the issue.", "+right", "A comment by maintainer on f, line 1:\n" + REQUEST);
        provider.served.forEach(turn -> new Text("a request", turn.request().toString()).doesNotSay("marker-outsider"));
    }
}
