package io.claudeflow.swarm.operator.mesh.task;

import static io.claudeflow.swarm.forges.contract.Clone.File.plain;
import static io.claudeflow.swarm.operator.TestTasks.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.PullRequestStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.Phase;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.fake.FakeRepository;
import io.claudeflow.swarm.mesh.hivemind.DeliveryNames;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.claudeflow.swarm.operator.FakeChanges;
import io.claudeflow.swarm.operator.TaskStateBuilder;
import io.claudeflow.swarm.operator.TestTasks;
import io.claudeflow.swarm.operator.mesh.delivery.Deliveries;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the reconciler joins the check, the work, the delivery and the polls. */
class PullRequestTasksTest extends ReconcilerFixture {
    private final FakeRepository repository = server.add("shop");
    private final String repositories = "urls: ['" + repository.url + "'], secretRef: {name: forge}";

    PullRequestTasksTest(@TempDir Path folder) throws IOException {
        var person = server.cloneOf(repository.url, folder);
        var changes = new FakeChanges();
        changes.baseCommit = person.push("main", plain("cart.py", "old"));
        changes.add("task", person.changes(plain("b/new", "x")));
        memory = changes::ask;
        TestTasks.secret(swarm, "forge", Map.of("token", server.token("swarm")));
    }

    private SwarmTask task() {
        return swarm.apply(SwarmTask.class, "fix", "{task: ./fix.sh, pullRequest: {}, inputs: [{git: {url: '"
                + repository.url + "', secretRef: {name: forge}}}]}");
    }

    private SwarmTaskStatus reconciled(SwarmTask task) {
        swarm.reconcile(reconciler, task);
        return swarm.now(task).getStatus();
    }

    private SwarmTaskStatus workEnds(SwarmTask task, TaskPhase phase) {
        swarm.reconcile(reconciler, task);
        swarm.ledger.has(TaskStateBuilder.task(task.ledgerUid(), phase)
                .named(swarm.namespace, "fix")
                .finished(swarm.clock.instant(), 0, "done", null)
                .build());
        return reconciled(task);
    }

    private static void assertState(Phase phase, PullRequestStatus.@Nullable State state, SwarmTaskStatus status) {
        assertEquals(Arrays.asList(phase, state),
                Arrays.asList(status.phase(), status.pullRequest() == null ? null : status.pullRequest().state()),
                status.message());
    }

    private List<SwarmTask> runsAfter(Duration time, SwarmTask template) {
        swarm.pass(time);
        swarm.reconcile(reconciler, template);
        return TestTasks.runsOf(swarm, template);
    }

    @Test
    void aTaskRunsUntilItsPullRequestIsDelivered() {
        var task = task();

        assertState(Phase.RUNNING, PullRequestStatus.State.DELIVERING, workEnds(task, TaskPhase.COMPLETED));
        var status = reconciled(task);

        assertState(Phase.COMPLETED, PullRequestStatus.State.DELIVERED, status);
        assertEquals(repository.pullRequests.getFirst().url(), Objects.requireNonNull(status.pullRequest()).url());
    }

    private SwarmTask expiredTask(String labels) {
        var task = task();
        workEnds(task, TaskPhase.COMPLETED);
        reconciled(task);
        TestTasks.patch(swarm, task, "metadata: {labels: " + labels + "}, spec: {ttlSecondsAfterFinished: 60}");
        memory = _ -> new MemoryReply.Swept(0);
        swarm.ledger.answers(new HivemindReply.Runs(List.of(), "", List.of(), 0, false));
        swarm.pass(Duration.ofSeconds(61));
        swarm.reconcile(reconciler, task);
        return task;
    }

    @Test
    void aJobExpiresOnlyWhenItsPullRequestIsKnownToBeClosed() {
        var task = expiredTask("{swarm.claudeflow.io/job: fix}");
        assertState(Phase.COMPLETED, PullRequestStatus.State.DELIVERED, reconciled(task));

        server.mergePullRequest("shop", 1);
        TestTasks.secret(swarm, "forge", Map.of("token", ""));
        swarm.pass(Duration.ofDays(1));
        assertState(Phase.COMPLETED, PullRequestStatus.State.DELIVERED, reconciled(task));

        TestTasks.secret(swarm, "forge", Map.of("token", server.token("swarm")));
        swarm.pass(Duration.ofDays(1));
        swarm.reconcile(reconciler, task);
        assertNull(swarm.now(task));
    }

    @Test
    void anotherTaskExpiresAlthoughItsPullRequestIsOpen() {
        assertNull(swarm.now(expiredTask("{}")));
    }

    @Test
    void theWorkBeginsOnlyWhenTheTokenMayPush() {
        repository.writers.remove("swarm");
        var task = task();
        assertState(Phase.FAILED, PullRequestStatus.State.REFUSED, reconciled(task));
        assertEquals(List.of(), submitted());

        repository.writers.add("swarm");
        TestTasks.patch(swarm, task, "spec: {rerun: {number: 1}}");
        reconciled(task);
        reconciled(task);

        assertEquals(1, submitted().size());
    }

    @Test
    void workThatHasFailedIsNotDelivered() {
        var task = task();
        workEnds(task, TaskPhase.FAILED);

        assertState(Phase.FAILED, null, reconciled(task));
        assertEquals(Set.of("main"), repository.branchNames());
    }

    @Test
    void aCancelledTaskIsNotDeliveredUntilItIsRetried() {
        var task = task();
        workEnds(task, TaskPhase.COMPLETED);
        TestTasks.patch(swarm, task, "spec: {cancel: true}");

        assertEquals(Phase.CANCELLED, reconciled(task).phase());
        assertEquals(Set.of("main"), repository.branchNames());

        TestTasks.patch(swarm, task, "spec: {cancel: null, rerun: {number: 1}}");
        reconciled(task);

        assertState(Phase.COMPLETED, PullRequestStatus.State.DELIVERED, reconciled(task));
        assertEquals(List.of(), swarm.ledger.received(HivemindCommand.RerunTask.class));
    }

    @Test
    void aRetryRepeatsAFailedDeliveryButNotTheWork() {
        var task = task();
        workEnds(task, TaskPhase.COMPLETED);
        server.fail("push", ForgeException.refused("a rule forbids it"));
        assertState(Phase.FAILED, PullRequestStatus.State.FAILED, reconciled(task));

        server.recover();
        TestTasks.patch(swarm, task, "spec: {rerun: {number: 1}}");
        reconciled(task);

        assertState(Phase.COMPLETED, PullRequestStatus.State.DELIVERED, reconciled(task));
        assertEquals(List.of(), swarm.ledger.received(HivemindCommand.RerunTask.class));
    }

    @Test
    void theRoundsOfAScheduleShareABranchAndAnUndeliveredOneIsKept() {
        var template = swarm.apply(SwarmTask.class, "often",
                "{task: ./fix.sh, pullRequest: {}, schedule: {cron: '*/5 * * * *', keep: 0}, repositories: {"
                        + repositories + "}}");
        var kept = new ArrayList<String>();
        for (var status : List.of("phase: Failed, repositories: {undelivered: 1}", "phase: Completed",
                "phase: Completed")) {
            var round = runsAfter(Duration.ofMinutes(5), template).getLast();
            assertEquals(Deliveries.branch(template), Deliveries.branch(round));
            assertTrue(round.getMetadata().getAnnotations().containsKey(DeliveryNames.RECURRING));
            kept.add(TestTasks.setStatus(swarm, round, status).getMetadata().getName());
        }

        assertEquals(List.of(kept.getFirst(), kept.getLast()),
                runsAfter(Duration.ZERO, template).stream().map(run -> run.getMetadata().getName()).toList());
    }

    @Test
    void issuesArePolledOnlyByAValidTemplateThatIsNotSuspendedAndEndWithIt() {
        repository.openIssue("The total is wrong", "").label("swarm", "maintainer");
        TestTasks.secret(swarm, "writer", Map.of("token", server.token("swarm")));
        var template = swarm.apply(SwarmTask.class, "issues",
                "{task: ./fix.sh, sandbox: false, pullRequest: {}, budget: {tokens: 1000}, schedule: {cron: '@every 2m'}, repositories: {issueLabel: swarm, "
                        + repositories + "}}");
        assertContains("could make a model read the token", reconciled(template).message());

        TestTasks.patch(swarm, template, "spec: {suspend: true, pullRequest: {secretRef: {name: writer}}}");
        assertEquals(List.of(), runsAfter(Duration.ofMinutes(2), template));

        TestTasks.patch(swarm, template, "spec: {suspend: false}");
        assertEquals(1, runsAfter(Duration.ofMinutes(2), template).size());

        TestTasks.patch(swarm, template, "spec: {cancel: true}");
        assertEquals(true, runsAfter(Duration.ZERO, template).getFirst().getSpec().cancel());
    }

    @Test
    void theTaskOfAnIssueIsKeptUntilTheIssueKnowsItsEnd() {
        repository.openIssue("The total is wrong", "").label("swarm", "maintainer");
        TestTasks.secret(swarm, "writer", Map.of("token", server.token("swarm")));
        var template = swarm.apply(SwarmTask.class, "issues",
                "{task: ./fix.sh, pullRequest: {secretRef: {name: writer}}, budget: {tokens: 1000}, "
                        + "schedule: {cron: '@every 2m', keep: 0}, repositories: {issueLabel: swarm, " + repositories
                        + "}}");
        var first = runsAfter(Duration.ofMinutes(2), template).getFirst();
        repository.openIssue("Another", "").label("swarm", "maintainer");
        runsAfter(Duration.ofMinutes(2), template);
        TestTasks.setStatus(swarm, first, "phase: Failed");
        server.fail("editComment", ForgeException.refused("not now"));

        assertEquals(2, runsAfter(Duration.ofMinutes(2), template).size());
        assertEquals(List.of(repository.url + ": not now"), swarm.now(template).getStatus().warnings());

        server.recover();
        runsAfter(Duration.ofMinutes(2), template);
        reconciled(template);
        assertNull(swarm.now(first));
    }
}
