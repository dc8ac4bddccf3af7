package io.claudeflow.swarm.operator.mesh.template;

import static io.claudeflow.swarm.operator.TestTasks.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.forges.JobLog;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.operator.TestTasks;
import io.claudeflow.swarm.operator.mesh.feedback.Feedback;
import io.claudeflow.swarm.operator.mesh.feedback.FeedbackWarning;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a round gets of the logs of failed jobs, and what its comment says about them. */
class ReviewLogsTest extends ReviewFixture {
    private static final String CAUSE = "the licence header is missing in cart.py";

    ReviewLogsTest(@TempDir Path folder) throws IOException {
        super(folder);
        pull.label("swarm", "maintainer");
    }

    private void failJob(String name, JobLog log) {
        long id = shop.logs.size() + 1L;
        shop.logs.put(id, log);
        pull.failedChecks.add(new Reviews.FailedCheck(name, "", "", id));
    }

    private SwarmTask roundWithLogs() {
        watchReviews("logs: true");
        return onlyRun();
    }

    private static String logs(SwarmTask run) {
        return run.getSpec().parameters().getOrDefault(Feedback.LOGS, "absent");
    }

    @Test
    void withoutTheFieldNoLogIsReadAndTheCommentSaysSo() {
        failJob("lint", new JobLog.Text(CAUSE, true));
        var run = onlyRun();
        assertEquals("absent", logs(run));
        assertFalse(server.calls.contains("reviews.log"));

        TestTasks.setStatus(swarm, run, "phase: Completed, pullRequest: {state: NoChanges}");
        poll();
        assertContains("was not read, so the model did not see why it has failed; set spec.repositories.logs",
                said(pull));
    }

    @ParameterizedTest
    @ValueSource(strings = {"phase: Completed, pullRequest: {state: Delivered, commit: c0ffee}, result: %s",
        "phase: Completed, pullRequest: {state: Delivered, commit: c0ffee}, warnings: [%s]",
        "phase: Completed, pullRequest: {state: Delivered, commit: c0ffee}, proof: {message: 'Objection: %s'}",
        "phase: Completed, pullRequest: {state: NoChanges}, result: %s", "phase: Failed, message: %s"})
    void theLogIsAParameterAndNoCommentQuotesIt(String status) {
        failJob("lint", new JobLog.Text(CAUSE, true));
        var run = roundWithLogs();
        assertEquals("## lint\n\n" + CAUSE, logs(run));
        assertEquals(List.of(), FeedbackWarning.of(run));

        TestTasks.setStatus(swarm, run, status.formatted("CI says that " + CAUSE + " today"));
        poll();
        assertContains(" today", said(pull));
        assertFalse(said(pull).contains("licence"), said(pull));
    }

    @ParameterizedTest
    @CsvSource({"GONE, has expired", "FORBIDDEN, the token may not read it", "UNAVAILABLE, its download has failed"})
    void theCommentSaysWhyALogWasNotReadAndTheOthersStillCount(JobLog.Missing missing, String words) {
        failJob("build", missing);
        failJob("lint", new JobLog.Text(CAUSE, true));
        pull.failedChecks.add(new Reviews.FailedCheck("jenkins", "", "https://ci.invalid/1"));

        assertEquals("## lint\n\n" + CAUSE, logs(roundWithLogs()));
        assertContains(words, said(pull));
        assertContains("another system of CI", said(pull));
    }

    @Test
    void ofManyFailedJobsSixAreReadAndAMatrixDoesNotPushOutAnother() {
        IntStream.range(0, 200).forEach(shard -> failJob("test (" + shard + ")", new JobLog.Text("no", false)));
        failJob("types", new JobLog.Text(CAUSE, true));

        var run = roundWithLogs();

        assertContains(CAUSE, logs(run));
        assertEquals(6, server.calls.stream().filter("reviews.log"::equals).count());
        assertEquals(List.of(FeedbackWarning.LOGS_TOO_MANY, FeedbackWarning.LOG_CUT), FeedbackWarning.of(run));
    }
}
