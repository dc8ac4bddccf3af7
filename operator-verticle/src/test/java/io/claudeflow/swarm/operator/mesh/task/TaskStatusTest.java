package io.claudeflow.swarm.operator.mesh.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.Phase;
import io.claudeflow.swarm.mesh.codes.TaskCodes;
import io.claudeflow.swarm.mesh.hivemind.CheckpointInfo;
import io.claudeflow.swarm.mesh.hivemind.SubtaskState;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskOutput;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskPlacement;
import io.claudeflow.swarm.mesh.hivemind.TaskPlacement.WaitingPart;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import io.claudeflow.swarm.operator.Golden;
import io.claudeflow.swarm.operator.Said;
import io.claudeflow.swarm.operator.TaskStateBuilder;
import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.claudeflow.swarm.operator.shared.reference.TaskBinding;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TaskStatusTest {
    private static final Instant BEGIN = Instant.parse("2026-01-02T03:04:05.678Z");

    private static SwarmTask task(String spec) {
        return new KubernetesSerialization().unmarshal("""
                apiVersion: swarm.claudeflow.io/v1alpha1
                kind: SwarmTask
                metadata: {name: t, namespace: lab, uid: 22222222-2222-2222-2222-222222222222, generation: 3}
                spec: {task: x%s}
                """.formatted(spec), SwarmTask.class);
    }

    private static TaskState state(TaskPhase phase, @Nullable Integer exit, @Nullable String reason, long seconds) {
        var state = TaskStateBuilder.task("22222222-2222-2222-2222-222222222222", phase).generation(3);
        if (phase != TaskPhase.PENDING) {
            state.attempts(2, "c-coder-0").progress(70).started(BEGIN);
        }
        return phase.terminal()
                ? state.finished(BEGIN.plusSeconds(seconds), exit, "r", reason).build()
                : state.build();
    }

    private static String said(SwarmTaskStatus status, String type) {
        return Said.said(status.conditions(), type);
    }

    @Test
    void aCompletedTaskSaysWhatCameOfIt() {
        var status = TaskStatus.of(task(""), Golden.SWARM, state(TaskPhase.COMPLETED, 0, null, 95), null, null, null,
                BEGIN);
        assertEquals(Phase.COMPLETED, status.phase());
        assertEquals("1m35s", status.duration());
        assertEquals("2026-01-02T03:04:05.678Z", status.startedAt());
        assertEquals(100, status.progress());
        assertEquals("True/Completed", said(status, "Complete"));
        assertEquals("False/Completed", said(status, "Failed"));
        assertEquals("22222222222222222222222222222222", status.traceId());
        assertEquals(3, status.observedGeneration());
        assertNull(status.message());
    }

    private static TaskState graph(int agents) {
        return new TaskState("t", TaskOrigin.KUBERNETES, "lab", "t", 3, 9, TaskPhase.RUNNING, 1,
                IntStream.range(0, agents).mapToObj(n -> "agent-" + n).toList(), 50, "1 of 2 steps have ended", BEGIN,
                BEGIN, null, null, null, false, null, null, new CheckpointInfo(0, null, null, Duration.ZERO), List.of(),
                List.of(new SubtaskState("p", SubtaskState.Phase.COMPLETED, 1, 1, List.of(), null)), List.of(), null,
                null, null, null, 0, TaskOutput.NONE);
    }

    @Test
    void aRunningTaskThatNoAgentWorksOnSaysWhyItWaits() {
        var placement = new TaskPlacement("t", TaskPhase.RUNNING, List.of(),
                List.of(new WaitingPart(null, TaskPlacement.Reason.NO_MATCHING_AGENT, "no agent of type codr")));
        assertEquals(List.of(true, false), List.of(PlacementReasons.waits(graph(0)), PlacementReasons.waits(graph(1))));
        assertEquals("no agent of type codr",
                TaskStatus.of(task(""), Golden.SWARM, graph(0), null, null, placement, BEGIN).message());
        assertEquals("1 of 2 steps have ended",
                TaskStatus.of(task(""), Golden.SWARM, graph(1), null, null, placement, BEGIN).message());
    }

    @Test
    void aStatusNamesOnlySomeOfAThousandAgents() {
        assertEquals(128,
                TaskStatus.of(task(""), Golden.SWARM, graph(1_000), null, null, null, BEGIN).assignedAgents().size());
    }

    @Test
    void aFailedTaskGivesTheLedgersReason() {
        var status = TaskStatus.of(task(""), Golden.SWARM, state(TaskPhase.FAILED, 7, "TimedOut", 1), null, null, null,
                BEGIN);
        assertEquals("True/TimedOut", said(status, "Failed"));
        assertEquals("False/Failed", said(status, "Complete"));
        assertEquals("The script ended with exit code 7.", status.message());
        assertEquals("1s", status.duration());
    }

    @Test
    void aTransitionKeepsItsTimeWhileNothingTurns() {
        var task = task("");
        task.setStatus(
                TaskStatus.of(task, Golden.SWARM, state(TaskPhase.PENDING, null, null, 0), null, null, null, BEGIN));
        var later = TaskStatus.of(task, Golden.SWARM, state(TaskPhase.RUNNING, null, null, 0), null, null, null,
                BEGIN.plusSeconds(60));
        assertEquals("2026-01-02T03:04:05Z",
                Conditions.find(later.conditions(), "Accepted").orElseThrow().getLastTransitionTime());
        task.setStatus(later);
        var end = TaskStatus.of(task, Golden.SWARM, state(TaskPhase.COMPLETED, 0, null, 0), null, null, null,
                BEGIN.plusSeconds(90));
        assertEquals("2026-01-02T03:05:35Z",
                Conditions.find(end.conditions(), "Complete").orElseThrow().getLastTransitionTime());
    }

    @Test
    void aChangeThatWasNotTakenIsNamedUntilTheNextOne() {
        var task = task("");
        var refused = TaskStatus.changeRefused("it had begun");
        task.setStatus(
                TaskStatus.of(task, Golden.SWARM, state(TaskPhase.RUNNING, null, null, 0), null, refused, null, BEGIN));
        var after = TaskStatus.of(task, Golden.SWARM, state(TaskPhase.COMPLETED, 0, null, 0), null, null, null, BEGIN);
        assertEquals("False/ChangeRefused", said(after, "Accepted"));
        assertEquals("The last change of its spec was not taken: it had begun", after.message());
        task.setStatus(after);
        task.getMetadata().setGeneration(4L);
        assertEquals("True/Submitted", said(
                TaskStatus.of(task, Golden.SWARM, state(TaskPhase.COMPLETED, 0, null, 0), null, null, null, BEGIN),
                "Accepted"));
    }

    @Test
    void theEndOfItsSwarmReleasesATaskUnlessItMustNotRunTwice() {
        var binding = new TaskBinding();
        var again = task("");
        again.setStatus(
                TaskStatus.of(again, Golden.SWARM, state(TaskPhase.RUNNING, null, null, 0), null, null, null, BEGIN));
        assertEquals(Phase.PENDING, binding.unbound(again, BEGIN).phase());
        assertNull(binding.unbound(again, BEGIN).clusterUid());
        var once = task(", retries: {onLost: never}");
        once.setStatus(
                TaskStatus.of(once, Golden.SWARM, state(TaskPhase.RUNNING, null, null, 0), null, null, null, BEGIN));
        assertEquals("True/ClusterDeleted", said(binding.unbound(once, BEGIN), "Failed"));
        once.setStatus(
                TaskStatus.of(once, Golden.SWARM, state(TaskPhase.PENDING, null, null, 0), null, null, null, BEGIN));
        assertEquals(Phase.PENDING, binding.unbound(once, BEGIN).phase());
    }

    @Test
    void aTaskInLineHasACode() {
        var placement = new TaskPlacement("u", TaskPhase.PENDING, List.of(),
                List.of(new TaskPlacement.WaitingPart(null, TaskPlacement.Reason.AGENTS_BUSY, "any words")));
        var status = TaskStatus.of(task(""), Golden.SWARM, state(TaskPhase.PENDING, null, null, 0), null, null,
                placement, BEGIN);

        assertEquals(List.of(TaskCodes.AGENTS_BUSY), status.codes());
    }
}
