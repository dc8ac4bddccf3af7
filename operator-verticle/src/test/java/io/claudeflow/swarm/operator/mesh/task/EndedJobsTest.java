package io.claudeflow.swarm.operator.mesh.task;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.claudeflow.swarm.operator.TaskStateBuilder;
import io.claudeflow.swarm.operator.TestTasks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What becomes of a job after its end. */
class EndedJobsTest extends ReconcilerFixture {
    private static final String UPLOAD = "sha256:" + "a".repeat(64);

    private final SwarmTask task = swarm.apply(SwarmTask.class, "job",
            "{task: echo, ttlSecondsAfterFinished: 60, inputs: [{upload: '" + UPLOAD + "'}]}");
    private final List<MemoryCommand> commands = new ArrayList<>();

    private void ends() {
        TestTasks.patch(swarm, task, "metadata: {labels: {swarm.claudeflow.io/job: extract}}");
        swarm.ledger.answers(new HivemindReply.Runs(List.of("each"), "", List.of("results/long"), 1, false));
        swarm.ledger.has(TaskStateBuilder.task(task.ledgerUid(), TaskPhase.FAILED)
                .named(swarm.namespace, "job")
                .finished(swarm.clock.instant(), 1, "42", null)
                .build());
        swarm.reconcile(reconciler, task);
    }

    @Test
    void itsLongResultsAreKeptOnceTheMemoryAnswers() {
        memory = _ -> {
            throw new SwarmException(ErrorCode.UNAVAILABLE, "no gateway");
        };
        ends();
        assertEquals(5_000, swarm.reconcile(reconciler, task).getScheduleDelay().orElseThrow());

        memory = command -> {
            commands.add(command);
            return new MemoryReply.Swept(0);
        };
        swarm.reconcile(reconciler, task);
        swarm.reconcile(reconciler, task);

        assertEquals(List.of(new MemoryCommand.KeepWithTask(task.ledgerUid(), List.of("results/long"), false)),
                commands);
    }

    /** So many jobs end after this one that the ledger needs its room. The memory has been away for six minutes by then. */
    private JobResults crowdedOut() {
        memory = _ -> {
            throw new SwarmException(ErrorCode.UNAVAILABLE, "no gateway");
        };
        ends();
        TestTasks.setStatus(swarm, task,
                "phase: Failed, finishedAt: '%s', subtasks: [{name: each}]".formatted(swarm.clock.instant()));
        var results = new JobResults(parts);
        results.ended(swarm.now(task), parts.states().get(task.ledgerUid()).orElseThrow());
        var other = swarm.apply(SwarmTask.class, "other", "{task: echo}");
        for (int later = 0; later < KeptTasks.MAX_TASKS; later++) {
            results.ended(other, TaskStateBuilder.task("later-" + later, TaskPhase.FAILED).seq(1_000 + later).build());
        }
        swarm.nanos.addAndGet(Duration.ofMinutes(6).toNanos());
        return results;
    }

    private void awaitItsDrop() {
        await().until(() -> swarm.ledger.received(HivemindCommand.AckTasks.class)
                .stream()
                .flatMap(command -> command.acks().stream())
                .anyMatch(ack -> ack.taskUid().equals(task.ledgerUid())));
    }

    @Test
    void anUncollectedTableStaysInTheLedgerUntilItsArchiveIsStored() {
        var results = crowdedOut();
        assertEquals(Optional.of(Duration.ofSeconds(30)), results.preserve(swarm.now(task)));

        memory = command -> {
            commands.add(command);
            return new MemoryReply.Swept(0);
        };

        assertEquals(Optional.empty(), results.preserve(swarm.now(task)));
        assertEquals(2, commands.stream().filter(MemoryCommand.StoreRuns.class::isInstance).count());
        awaitItsDrop();
    }

    @Test
    void aTableWithoutAnArchiveLeavesTheLedgerOnceItIsCollected() {
        var results = crowdedOut();
        assertTrue(results.preserve(swarm.now(task)).isPresent());

        TestTasks.patch(swarm, task,
                "metadata: {annotations: {%s: '%s'}}".formatted(JobLabel.COLLECTED, swarm.clock.instant()));

        assertEquals(Optional.empty(), results.preserve(swarm.now(task)));
        awaitItsDrop();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fix     | data: [{kind: changes, pieces: 1}]                                  |    | true
            fix     | data: [{kind: changes, pieces: 1}], pullRequest: {state: Failed}    |    | true
            fix     | data: [{kind: changes, pieces: 1}], pullRequest: {state: Delivered} |    | false
            fix     | data: [{kind: log, pieces: 1}]                                      |    | false
            extract | subtasks: [{name: each}]                                            |    | true
            extract | subtasks: [{name: each}]                                            | -1 | true
            extract | subtasks: [{name: each}]                                            | 0  | false
            extract | subtasks: [{name: each}]                                            | 34 | true
            """)
    void aResultStaysUntilThirtyDaysAfterItsCollection(String kind, String status, @Nullable Integer collectedOnDay,
            boolean staysForFiveWeeks) {
        var ended = swarm.clock.instant().minus(Duration.ofDays(35));
        var annotations = collectedOnDay == null
                ? ""
                : JobLabel.COLLECTED + ": '" + ended.plus(Duration.ofDays(collectedOnDay)) + "'";
        TestTasks.patch(swarm, task,
                """
                        metadata: {labels: {swarm.claudeflow.io/job: %s}, annotations: {%s}}, spec: {ttlSecondsAfterFinished: 2592000}"""
                        .formatted(kind, annotations));
        TestTasks.setStatus(swarm, task, "phase: Completed, finishedAt: '%s', %s".formatted(ended, status));

        swarm.reconcile(reconciler, task);

        assertEquals(staysForFiveWeeks, swarm.now(task) != null);
    }

    @Test
    void aRetryWithoutItsInputsIsRefusedAndLeavesTheResult() {
        memory = _ -> new MemoryReply.LostUploads(List.of(UPLOAD));
        ends();
        TestTasks.patch(swarm, task, "spec: {rerun: {number: 1}}");

        swarm.reconcile(reconciler, task);

        var status = swarm.now(task).getStatus();
        assertEquals("42", status.result());
        assertTrue(
                status.conditions()
                        .stream()
                        .anyMatch(one -> one.getMessage().contains("run the same swarm extract command")),
                status::toString);
        assertEquals(List.of(), swarm.ledger.received(HivemindCommand.RerunTask.class));
    }
}
