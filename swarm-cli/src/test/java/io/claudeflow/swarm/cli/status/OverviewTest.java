package io.claudeflow.swarm.cli.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.mesh.codes.TaskCodes;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OverviewTest {
    @Test
    void pendingTasksAreCountedByReason() {
        var tasks = Stream
                .of("no agent of type codr; there are coder, researcher", "",
                        "2 of 2 matching agents are busy, 1st in line",
                        "2 of 2 matching agents are busy, 2nd in line")
                .map(OverviewTest::pending)
                .toList();
        tasks.subList(2, 4)
                .forEach(task -> task.json().withObject("/status").putArray("codes").add(TaskCodes.AGENTS_BUSY));

        assertEquals(
                List.of("2 Pending: 2 of 2 matching agents are busy",
                        "1 Pending: no agent of type codr; there are coder, researcher"),
                new Overview(List.of(), List.of(), tasks, List.of(), Clock.systemUTC()).waiting());
    }

    @Test
    void aRefusedKeyIsAProblemOnlyUntilTheProviderAcceptsAnother() {
        var refused = "401; check the key in llm.secretRef, and store the right one";

        assertEquals(1, notesOfTaskThatFailedAtNoon(refused, "11:00"));
        assertEquals(0, notesOfTaskThatFailedAtNoon(refused, "13:00"));
        assertEquals(1, notesOfTaskThatFailedAtNoon("exit code 1", "13:00"));
    }

    @Test
    void tasksInLineAreKnownByTheirCode() {
        var tasks = Stream.of("all are at work, 1st", "all are at work, 2nd").map(OverviewTest::pending).toList();
        tasks.forEach(task -> ((ObjectNode) task.json().path("status")).putArray("codes").add(TaskCodes.AGENTS_BUSY));

        assertEquals(List.of("2 Pending: all are at work"),
                new Overview(List.of(), List.of(), tasks, List.of(), Clock.systemUTC()).waiting());
    }

    @Test
    void aJobThatHasEndedAndATaskThatWasCancelledAreNoProblems() {
        assertEquals(List.of(0, 0, 1), List.of(notesOfEndedTask("fix-", "Failed"),
                notesOfEndedTask("task-", "Cancelled"), notesOfEndedTask("task-", "Failed")));
    }

    private static int notesOfEndedTask(String generateName, String phase) {
        var task = JsonNodeFactory.instance.objectNode();
        task.putObject("metadata").put("generateName", generateName);
        task.putObject("spec").put("executor", "llm").put("cancel", phase.equals("Cancelled"));
        task.putObject("status")
                .put("phase", phase)
                .putArray("conditions")
                .addObject()
                .put("type", "Failed")
                .put("status", "True");
        return new Overview(List.of(), List.of(), List.of(new KubeObject(task)), List.of(), Clock.systemUTC()).notes()
                .size();
    }

    private static int notesOfTaskThatFailedAtNoon(String message, String providersReadySince) {
        var task = JsonNodeFactory.instance.objectNode();
        task.putObject("status")
                .put("phase", "Failed")
                .put("message", message)
                .put("finishedAt", "2026-01-01T12:00:00Z")
                .putArray("conditions")
                .addObject()
                .put("type", "Failed")
                .put("status", "True");
        var cluster = JsonNodeFactory.instance.objectNode();
        cluster.putObject("status")
                .putArray("conditions")
                .addObject()
                .put("type", "ProvidersReady")
                .put("status", "True")
                .put("lastTransitionTime", "2026-01-01T" + providersReadySince + ":00Z");
        return new Overview(List.of(new KubeObject(cluster)), List.of(), List.of(new KubeObject(task)), List.of(),
                Clock.systemUTC()).notes().size();
    }

    private static KubeObject pending(String message) {
        var task = JsonNodeFactory.instance.objectNode();
        task.putObject("status")
                .put("phase", "Pending")
                .put("message", message)
                .putArray("conditions")
                .addObject()
                .put("type", "Accepted")
                .put("status", "True");
        return new KubeObject(task);
    }
}
