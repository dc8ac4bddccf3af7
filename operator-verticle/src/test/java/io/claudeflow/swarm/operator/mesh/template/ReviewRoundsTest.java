package io.claudeflow.swarm.operator.mesh.template;

import static io.claudeflow.swarm.operator.TestTasks.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.forges.fake.FakeRepository;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.operator.CallingThread;
import io.claudeflow.swarm.operator.TestTasks;
import io.claudeflow.swarm.operator.mesh.feedback.FeedbackWarning;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a round on a pull request goes on after it has begun. */
class ReviewRoundsTest extends ReviewFixture {
    private static final String CONFLICT = "the branch conflicts with its base";

    ReviewRoundsTest(@TempDir Path folder) throws IOException {
        super(folder);
        pull.label("swarm", "maintainer");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "phase: Completed, result: Renamed it., pullRequest: {state: Delivered, commit: c0ffee} | Renamed it.",
        "phase: Completed, pullRequest: {state: NoChanges}, result: 'Ask @ann' | has changed no file:  ```text Ask @\u200Bann",
        "phase: Failed, message: 'the tip has moved' | has failed:  ```text the tip has moved",
        "phase: Cancelled | was cancelled"})
    void theOneCommentSaysHowTheRoundHasEndedAndTheLabelIsRemovedOnlyThen(String status, String words) {
        onlyRun();
        var run = onlyRun();
        assertEquals(List.of("swarm"), pull.labels);

        TestTasks.setStatus(swarm, run, status);
        issues.advance(template(), due, false);
        assertContains(words, said(pull).replace('\n', ' '));
        assertEquals(List.of(), pull.labels);
        assertTrue(IssueRuns.isReported(onlyRun()));
    }

    @ParameterizedTest
    @CsvSource({"NO, YES, true", "YES, NOT_YET_KNOWN, true", "YES, NO, false", "NO, NOT_YET_KNOWN, false"})
    void theCommentNamesAConflict(Reviews.Conflict atStart, Reviews.Conflict atEnd, boolean named) {
        pull.conflict = atStart;
        var run = onlyRun();
        assertEquals(atStart == Reviews.Conflict.YES, said(pull).contains(CONFLICT));
        pull.conflict = atEnd;
        deliver(run);
        poll();
        assertEquals(named, said(pull).contains(CONFLICT));
    }

    @Test
    void theCommentHasTheVerdictAndNamesAConflictOnce() {
        pull.conflict = Reviews.Conflict.YES;
        TestTasks.setStatus(swarm, onlyRun(), "phase: Completed, pullRequest: {state: Delivered, commit: c0ffee}, "
                + "warnings: [the pull request conflicts with its base main]");
        poll();
        assertContains("**Not proven:**", said(pull));
        assertEquals(2, said(pull).split("conflicts with", -1).length, said(pull));
    }

    @Test
    void aReviewAndALabelThatComeDuringARoundStartOneMoreAfterIt() {
        var first = onlyRun();
        pull.requestChanges("maintainer", "One more thing.").label("swarm", "maintainer");
        assertFalse(isCancelled(onlyRun()));

        deliver(first);
        assertEquals(2, poll().size());
        var second = working().getFirst();
        assertContains("One more thing.", second.getSpec().parameters().get("pull_request_feedback"));
        assertEquals(List.of("swarm"), pull.labels);

        deliver(second);
        poll();
        assertEquals(2, poll().size());
        assertEquals(2, comments(pull).stream().filter(text -> text.contains("has added the commit")).count());
        assertEquals(List.of(), pull.labels);
    }

    @Test
    void aSecondTemplateWaitsForTheRoundOfTheFirst() {
        onlyRun();
        var other = TestTasks.setStatus(swarm,
                swarm.apply(SwarmTask.class, "other", KubernetesClients.JSON.asJson(template().getSpec())),
                "schedule: {reviewsSince: '" + SINCE + "'}");
        pull.requestChanges("maintainer", "One more thing.");
        assertEquals(List.of(), issues.advance(other, due, false));
        assertEquals(List.of(), TestTasks.runsOf(swarm, other));
        assertContains("is working", said(pull));
    }

    @Test
    void removingTheLabelOrClosingThePullRequestCancelsItsRound() throws IOException {
        var closed = open("swarm/closed").label("swarm", "maintainer");
        open("swarm/reviewed").requestChanges("maintainer", "No.");
        poll();
        pull.labels.clear();
        closed.state = Forge.PullRequest.State.CLOSED;
        assertEquals(List.of(true, true, false), poll().stream().map(this::isCancelled).toList());
    }

    @Test
    void aRetryOfARoundNeedsNoLabelAndReportsInTheSameComment() {
        var run = TestTasks.setStatus(swarm, onlyRun(), "phase: Failed");
        poll();
        TestTasks.patch(swarm, run, "spec: {rerun: {number: 1}}");
        assertFalse(isCancelled(onlyRun()));
        assertContains("is working", said(pull));
    }

    @Test
    void aRunningTaskThatWasDeletedIsReportedAndDoesNotRunAgain() {
        swarm.client.resource(onlyRun()).delete();
        assertEquals(List.of(), poll());
        assertContains("its task was deleted", said(pull));
        assertEquals(List.of(), pull.labels);
    }

    @Test
    void roundsAndIssuesShareTheParallelism() {
        watchReviews("parallelism: 1");
        labelled(cart);
        var round = onlyRun();
        assertEquals(shop.url, Runs.url(onlyRun()));
        deliver(round);
        assertEquals(2, poll().size());
    }

    @Test
    void aRoundIsReportedAfterReviewsWereTurnedOff() {
        var run = onlyRun();
        watch("");
        deliver(run);
        poll();
        assertContains("has added the commit", said(pull));
    }

    @Test
    void aPullRequestThatTheServerRefusesHoldsUpNoOther() throws IOException {
        var other = open("swarm/other").label("swarm", "maintainer");
        failOnce("reviews.diff", 1, ForgeException.refused("no diff"));
        assertEquals(List.of(shop.url + ": no diff"), tryPoll());
        assertContains("is working", said(other));
        assertEquals(2, poll().size());
    }

    @Test
    void aCommentWhoseAnswerWasLostIsNotWrittenAgain() {
        // Only the next poll notes in the run that it has a comment.
        var run = onlyRun();
        issues = start(new CallingThread());
        deliver(run);
        poll();
        TestTasks.patch(swarm, run, "metadata: {annotations: {" + WatchedRepository.REPORTED + ": Working}}");
        issues = start(new CallingThread());
        assertTrue(IssueRuns.isReported(onlyRun()));
        assertContains("has added the commit", said(pull));
        assertEquals(1, Collections.frequency(server.calls, "reviews.editComment"));
    }

    @Test
    void thereIsOneTaskAndOneCommentWhicheverCallTheOperatorDiesAt() throws IOException {
        watch("repositories: {urls: ['" + shop.url + "'], secretRef: {name: forge}, issueLabel: swarm, reviews: true}");
        completeRound(pull);
        var calls = server.calls.stream().filter(call -> call.startsWith("reviews.")).toList();
        assertTrue(calls.containsAll(List.of("reviews.comment", "reviews.editComment", "reviews.removeLabel")));
        for (int index = 0; index < calls.size(); index++) {
            var next = open("swarm/" + index).label("swarm", "maintainer");
            var call = calls.get(index);
            var left = failOnce(call, Collections.frequency(calls.subList(0, index + 1), call),
                    ForgeException.unavailable("it is away", Duration.ZERO));
            completeRound(next);
            assertTrue(left.get() <= 0, call);
        }
    }

    /** Restarts the operator after each poll that fails, and leaves neither a task nor an open pull request behind. */
    private void completeRound(FakeRepository.PullRequest labelled) {
        labelled.requestChanges("maintainer", "Rename it.");
        pollUntilItSucceeds();
        deliver(runs().getFirst());
        pollUntilItSucceeds();
        assertEquals(1, runs().size());
        assertContains("has added the commit", said(labelled));
        assertEquals(List.of(), labelled.labels);
        labelled.state = Forge.PullRequest.State.MERGED;
        swarm.client.resource(runs().getFirst()).delete();
    }

    private void pollUntilItSucceeds() {
        if (!tryPoll().isEmpty()) {
            issues = start(new CallingThread());
            poll();
        }
    }

    /** Lets the call with that number fail, counted from now. Returns how many calls are left until then. */
    private AtomicInteger failOnce(String method, int number, ForgeException failure) {
        var left = new AtomicInteger(number);
        server.before(method, () -> {
            if (left.decrementAndGet() == 0) {
                throw failure;
            }
        });
        return left;
    }

    @Test
    void aConflictThatHasItsCodeIsNotNamedAgain() {
        var run = onlyRun();
        pull.conflict = Reviews.Conflict.YES;
        TestTasks.setStatus(swarm, run, "phase: Completed, pullRequest: {state: Delivered, commit: c0ffee}, "
                + "warnings: [any words], codes: [PullRequestConflicts]");
        poll();

        assertContains("any words", said(pull));
        assertFalse(said(pull).contains(FeedbackWarning.CONFLICT.text()), said(pull));
    }
}
