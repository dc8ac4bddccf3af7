package io.claudeflow.swarm.operator.mesh.task;

import static io.claudeflow.swarm.operator.Said.message;
import static io.claudeflow.swarm.operator.Said.said;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.Interruption;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.Phase;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.CancelTask;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.UpdateTask;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply.Placement;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskPlacement;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import io.claudeflow.swarm.operator.TaskStateBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the mesh operator does for a SwarmTask, and what users see of it. */
class SwarmTaskReconcilerTest extends ReconcilerFixture {

    private final SwarmTask task = apply("{task: echo}");

    private SwarmTask apply(String spec) {
        return swarm.apply(SwarmTask.class, "t", spec);
    }

    /** Reconciles the task; returns the status that users see then. */
    private SwarmTaskStatus reconciled() {
        swarm.reconcile(reconciler, task);
        return swarm.now(task).getStatus();
    }

    private String accepted() {
        return said(reconciled().conditions(), "Accepted");
    }

    private TaskStateBuilder state(TaskPhase phase) {
        return TaskStateBuilder.task(task.getMetadata().getUid(), phase).named(swarm.namespace, "t");
    }

    private void runs() {
        swarm.ledger.has(state(TaskPhase.RUNNING).attempts(1, "a").started(swarm.clock.instant()).build());
    }

    private void ends() {
        swarm.ledger.has(state(TaskPhase.COMPLETED).seq(2)
                .started(swarm.clock.instant())
                .finished(swarm.clock.instant(), 0, "42", null)
                .build());
    }

    @Test
    void aNewTaskIsSubmittedOnce() {
        reconciled();
        reconciled();
        assertEquals(1, submitted().size());
        assertEquals(task.getMetadata().getUid(), submitted().getFirst().taskUid());
    }

    @Test
    void itsStatusIsWhatTheLedgerSays() {
        runs();
        var status = reconciled();
        assertEquals(Phase.RUNNING, status.phase());
        assertEquals(List.of("a"), status.assignedAgents());
        assertEquals("True/Submitted", said(status.conditions(), "Accepted"));
        assertEquals(1, status.observedGeneration());
    }

    @Test
    void aPromptInASwarmWithoutAModelIsNotSubmitted() {
        apply("{task: echo, executor: llm}");
        assertEquals("False/Invalid", accepted());
        assertEquals(List.of(), submitted());
    }

    @Test
    void aSuspendedTaskIsSubmittedWhenItMayRun() {
        apply("{task: echo, suspend: true}");
        assertEquals(Phase.SUSPENDED, reconciled().phase());
        assertEquals(List.of(), submitted());
        apply("{task: echo, suspend: false}");
        reconciled();
        assertEquals(1, submitted().size());
    }

    @Test
    void anInterruptedJobThatNobodyResumesIsCancelled() {
        apply("{task: echo, suspend: true}");
        annotate(Interruption.TIME, swarm.clock.instant().toString());
        annotate(Interruption.GENERATION, "1");
        swarm.pass(Interruption.LIFETIME);
        reconciled();
        assertEquals(Phase.SUSPENDED, reconciled().phase(), "a later change has suspended it");

        annotate(Interruption.TIME, swarm.clock.instant().toString());
        annotate(Interruption.GENERATION, "2");
        assertTrue(
                swarm.reconcile(reconciler, task).getScheduleDelay().orElseThrow() >= Interruption.LIFETIME.toMillis());
        swarm.pass(Interruption.LIFETIME);
        reconciled();

        assertEquals(Boolean.TRUE, swarm.now(task).getSpec().cancel());
        assertEquals(Boolean.FALSE, swarm.now(task).getSpec().suspend());
        assertTrue(InterruptedJobs.reason(swarm.now(task), swarm.clock.instant()).contains("within 7 days"));
    }

    private void annotate(String key, String value) {
        var changed = swarm.now(task);
        changed.getMetadata().getAnnotations().put(key, value);
        swarm.client.resource(changed).update();
    }

    @Test
    void whatTheHiveMindRejectsIsSaid() {
        swarm.ledger.fails(ErrorCode.INVALID, "timeout: 0s is too short");
        assertEquals("False/Invalid", accepted());
        assertEquals("timeout: 0s is too short", reconciled().message());
    }

    @Test
    void aFullLedgerIsAskedAgainAfterGrowingPauses() {
        swarm.ledger.fails(ErrorCode.EXHAUSTED, "the volume is full");
        long first = swarm.reconcile(reconciler, task).getScheduleDelay().orElseThrow();
        swarm.pass(Duration.ofSeconds(20));
        assertTrue(swarm.reconcile(reconciler, task).getScheduleDelay().orElseThrow() > 2 * first);
        assertEquals("False/Exhausted", accepted());
    }

    @Test
    void aLostHiveMindGetsTheTaskLater() {
        swarm.ledger.fails(ErrorCode.UNAVAILABLE, "no leader");
        assertThrows(SwarmException.class, this::reconciled, "the framework tries again");
        swarm.ledger.works();
        reconciled();
        reconciler.resubmit();
        reconciled();
        assertEquals(3, submitted().size(), "again if the ledger may have lost it; its UID makes it one task");
    }

    @Test
    void aTaskThatWaitsSaysForWhat() {
        swarm.ledger.has(state(TaskPhase.PENDING).build());
        reconciled();
        swarm.pass(Duration.ofSeconds(2));
        swarm.ledger.answers(new Placement(new TaskPlacement("", TaskPhase.PENDING, List.of(), List.of(
                new TaskPlacement.WaitingPart(null, TaskPlacement.Reason.NO_MATCHING_AGENT, "no agent of type x")))));
        assertEquals("no agent of type x", reconciled().message());
    }

    @Test
    void aTaskThatRunsCannotBeChangedAndTheErrorNamesTheWayOut() {
        runs();
        reconciled();
        var refusal = assertThrows(KubernetesClientException.class, () -> apply("{task: other}"));
        assertTrue(refusal.toString().contains("delete it and apply it again, or apply it under another name"));
        assertEquals(2, apply("{task: echo, priority: high}").getMetadata().getGeneration());
    }

    @Test
    void aChangeBeforeTheStartReachesTheLedger() {
        swarm.ledger.has(state(TaskPhase.PENDING).build());
        apply("{task: other}");
        assertEquals(2, reconciled().observedGeneration());
        var changed = Objects.requireNonNull(swarm.ledger.received(UpdateTask.class).getFirst().spec());
        assertEquals("other", changed.script());
    }

    @Test
    void aChangeThatIsTooLateIsNamedAndTheTaskGoesOn() {
        runs();
        apply("{task: other}");
        swarm.ledger.fails(ErrorCode.INVALID, "it had begun");
        var status = reconciled();
        assertEquals(Phase.RUNNING, status.phase());
        assertEquals("False/ChangeRefused", said(status.conditions(), "Accepted"));
        assertTrue(message(status.conditions(), "Accepted").contains("it had begun"));
    }

    @Test
    void aStartIsNotReportedOverAChangeThatWasNotSeen() {
        runs();
        apply("{task: other}");
        swarm.reconcileOutdated(reconciler, task);
        assertNull(swarm.now(task).getStatus());
        swarm.pass(Duration.ofSeconds(1));
        assertEquals(2, reconciled().observedGeneration());
    }

    @Test
    void aCancelledTaskIsCancelledInTheLedgerOnce() {
        runs();
        apply("{task: echo, cancel: true}");
        reconciled();
        reconciled();
        assertEquals(1, swarm.ledger.received(CancelTask.class).size());
    }

    @Test
    void aCancelledTaskGoesOnOnceCancelIsRemovedAndCanBeCancelledAgain() {
        runs();
        apply("{task: echo, cancel: true}");
        reconciled();
        swarm.ledger.has(state(TaskPhase.CANCELLED).seq(2).finished(swarm.clock.instant(), 1, "", null).build());
        reconciled();
        apply("{task: echo, cancel: true, rerun: {number: 1}}");
        assertEquals("False/ChangeRefused", accepted());

        apply("{task: echo, rerun: {number: 2}}");
        reconciled();
        swarm.ledger.has(state(TaskPhase.RUNNING).generation(4).seq(3).build());
        swarm.pass(Duration.ofSeconds(1));
        assertEquals(Phase.RUNNING, reconciled().phase());
        apply("{task: echo, cancel: true, rerun: {number: 2}}");
        reconciled();

        assertEquals(1, swarm.ledger.received(HivemindCommand.RerunTask.class).size());
        assertEquals(2, swarm.ledger.received(CancelTask.class).size());
    }

    @Test
    void theRetryOfATaskThatWasCancelledBeforeItsSubmissionSubmitsIt() {
        apply("{task: echo, cancel: true}");
        reconciled();
        swarm.pass(Duration.ofSeconds(2));
        assertEquals(Phase.CANCELLED, reconciled().phase());

        apply("{task: echo, rerun: {number: 1, parameters: {a: b}}}");
        assertEquals(Phase.PENDING, reconciled().phase());
        reconciled();

        assertEquals(List.of(Map.of("a", "b")), submitted().stream().map(one -> one.spec().parameters()).toList());
    }

    @Test
    void aDeletedTaskIsCancelledInTheLedger() {
        reconciled();
        swarm.client.resource(task).delete();
        swarm.reconcile(reconciler, task);
        assertEquals("the SwarmTask was deleted", swarm.ledger.received(CancelTask.class).getFirst().reason());
    }

    @Test
    void aReplacedTaskIsCancelledUnlessARestoreHasBroughtItBack() {
        reconciled();
        var deleted = swarm.now(task);
        swarm.client.resource(task).delete();
        var replacement = swarm.apply(SwarmTask.class, deleted.getMetadata().getName(), "{task: echo}");
        replacement.setStatus(SwarmTaskStatus.builder().ledgerUid(deleted.ledgerUid()).build());
        replacement = swarm.client.resource(replacement).updateStatus();
        swarm.reconcileDeleted(reconciler, deleted);
        assertEquals(List.of(), swarm.ledger.received(CancelTask.class));

        replacement.setStatus(SwarmTaskStatus.builder().build());
        swarm.client.resource(replacement).updateStatus();
        swarm.reconcileDeleted(reconciler, deleted);
        assertEquals(List.of(new CancelTask(deleted.ledgerUid(), "the SwarmTask was deleted")),
                swarm.ledger.received(CancelTask.class));
    }

    @Test
    void aTaskThatHasEndedRunsAgainOnlyOnceForEachRerun() {
        ends();
        assertEquals("42", reconciled().result());
        reconciled();
        apply("{task: echo, rerun: {number: 1, all: true, parameters: {a: b}}}");
        assertEquals(Phase.COMPLETED, reconciled().phase());
        swarm.ledger.has(state(TaskPhase.PENDING).generation(2).seq(3).build());
        var again = reconciled();
        assertEquals(Arrays.asList(Phase.PENDING, 1, null),
                Arrays.asList(again.phase(), again.rerun(), again.result()));
        ends();
        reconciled();
        apply("{task: echo, priority: high, rerun: {number: 1}}");
        reconciled();
        assertEquals(
                List.of(new HivemindCommand.RerunTask(task.getMetadata().getUid(), 2, true, Map.of("a", "b"),
                        TaskBudget.NONE, Map.of(), List.of())),
                swarm.ledger.received(HivemindCommand.RerunTask.class));
        assertEquals(List.of(), submitted());
    }

    @Test
    void aRerunThatARestoredLedgerLacksIsNotAnsweredWithTheEarlierResult() {
        apply("{task: echo, rerun: {number: 1, all: true}}");
        runs();
        reconciled();
        swarm.ledger.has(state(TaskPhase.COMPLETED).generation(0)
                .seq(2)
                .finished(swarm.clock.instant(), 0, "earlier", null)
                .build());

        assertEquals(Phase.RUNNING, reconciled().phase());
        assertEquals(1, swarm.ledger.received(HivemindCommand.RerunTask.class).size());
    }

    @Test
    void aRerunThatTheLedgerRefusesLeavesTheResult() {
        ends();
        reconciled();
        apply("{task: echo, rerun: {number: 1}}");
        swarm.ledger.fails(ErrorCode.NOT_FOUND, "gone");
        assertEquals("False/ChangeRefused", accepted());
        assertEquals("42", reconciled().result());
        assertEquals(1, swarm.ledger.received(HivemindCommand.RerunTask.class).size());
    }

    @Test
    void theLedgerMayDropTheOldestEndedTasksAndFirstThoseThatHaveCompleted() {
        var kept = new KeptTasks();
        kept.keep(TaskStateBuilder.task("failed", TaskPhase.FAILED).seq(1).build(), Long.MAX_VALUE);
        var dropped = IntStream.rangeClosed(2, KeptTasks.MAX_TASKS + 2)
                .mapToObj(seq -> TaskStateBuilder.task("t" + seq, TaskPhase.COMPLETED).seq(seq).build())
                .flatMap(state -> kept.keep(state, Long.MAX_VALUE).stream());
        assertEquals(List.of("t2", "t3"), dropped.map(KeptTasks.Kept::taskUid).toList());
    }

    @Test
    void aTaskSaysThatItWaitsForTheHiveMind() {
        swarm.ledger.fails(ErrorCode.UNAVAILABLE, "no leader");
        assertThrows(SwarmException.class, this::reconciled);
        assertEquals(Phase.PENDING, swarm.now(task).getStatus().phase());
        assertEquals("The hive-mind has not taken it yet: no leader", swarm.now(task).getStatus().message());
    }

    @Test
    void anEndedTaskIsDeletedWhenItsTimeIsOver() {
        apply("{task: echo, ttlSecondsAfterFinished: 60}");
        ends();
        reconciled();
        assertTrue(swarm.reconcile(reconciler, task).getScheduleDelay().orElseThrow() > 59_000);
        swarm.pass(Duration.ofSeconds(61));
        swarm.reconcile(reconciler, task);
        assertNull(swarm.now(task));
    }

    @Test
    void theEndOfItsSwarmFreesTheTaskForAnotherOne() {
        runs();
        reconciled();
        swarm.beginDeletion(swarm.clusters.list(swarm.namespace).getFirst());
        swarm.ledger.drain.end();
        var status = reconciled();
        assertEquals(Phase.PENDING, status.phase());
        assertEquals("False/ClusterDeleted", said(status.conditions(), "ClusterResolved"));
        assertNull(status.clusterUid());
    }
}
