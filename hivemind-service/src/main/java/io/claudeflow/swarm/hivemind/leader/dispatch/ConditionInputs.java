package io.claudeflow.swarm.hivemind.leader.dispatch;

import io.claudeflow.swarm.hivemind.ledger.step.ResultReaders;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.hivemind.ledger.task.SubtaskGraph;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.ledger.task.TaskOutputs;
import io.claudeflow.swarm.hivemind.port.Conditions;
import io.claudeflow.swarm.hivemind.port.SharedMemory;
import io.claudeflow.swarm.mesh.agent.HeadAndTail;
import io.claudeflow.swarm.mesh.agent.ResultFlaws;
import io.claudeflow.swarm.mesh.hivemind.Subtask;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Collects what a subtask's condition sees of the subtasks that have ended. A result that it reads is whole and unchanged. */
final class ConditionInputs {
    /** The most results over 64 KiB that one condition may read, because the leader holds them in its heap. */
    private static final int MAX_LONG_RESULTS = 8;

    private ConditionInputs() {}

    /** Fails with a sentence for the subtask's status. */
    static Future<Map<String, Conditions.Ended>> of(Task task, String when, SharedMemory memory) {
        var graph = new SubtaskGraph(task);
        var outputs = new TaskOutputs(task);
        var ended = task.spec().workflow().subtasks().stream().filter(graph::over).toList();
        var read = ended.stream()
                .filter(subtask -> ResultReaders.conditionReads(when, subtask.name()))
                .map(graph::steps)
                .toList();
        var flaw = read.stream().flatMap(steps -> outputs.firstFlaw(steps).stream()).findFirst();
        var shortened = read.stream().flatMap(steps -> steps.having(StepTrait.TRUNCATED)).toList();
        if (flaw.isPresent() || shortened.size() > MAX_LONG_RESULTS) {
            return Future.failedFuture("when: " + flaw.orElse(
                    "it reads more than " + MAX_LONG_RESULTS + " results of over 64 KiB; let a step sum them up"));
        }
        var whole = new HashMap<String, String>();
        var fetched = shortened.stream()
                .map(step -> whole(step, outputs, memory).onSuccess(text -> whole.put(step.resultOrEmpty(), text)))
                .toList();
        return Future.all(fetched).map(_ -> ended.stream().collect(Collectors.toMap(Subtask::name, subtask -> {
            var results = graph.said(subtask).stream().map(result -> whole.getOrDefault(result, result)).toList();
            return new Conditions.Ended(graph.phaseOf(subtask), subtask.listed() ? "" : results.getFirst(),
                    subtask.listed() ? results : List.of());
        })));
    }

    private static Future<String> whole(Step step, TaskOutputs outputs, SharedMemory memory) {
        var subject = "when: the result of " + outputs.label(step) + " ";
        var digest = HeadAndTail.name(step.resultOrEmpty());
        return digest.isEmpty()
                ? Future.failedFuture(subject + ResultFlaws.NO_MEMORY)
                : memory.ask(new MemoryCommand.ReadResult(digest.get()), MemoryReply.Result.class)
                        .map(MemoryReply.Result::text)
                        .recover(cause -> Future
                                .failedFuture(subject + ResultFlaws.lost(String.valueOf(cause.getMessage()))));
    }
}
