package io.claudeflow.swarm.hivemind.leader.connections;

import io.claudeflow.swarm.hivemind.ledger.patch.TurnReports;
import io.claudeflow.swarm.hivemind.ledger.patch.VoteSteps;
import io.claudeflow.swarm.hivemind.ledger.step.ResultReaders;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.task.SubtaskGraph;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.ledger.task.TaskOutputs;
import io.claudeflow.swarm.kit.text.ShortText;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import io.claudeflow.swarm.mesh.agent.v1.Input;
import io.claudeflow.swarm.mesh.agent.v1.Said;
import io.claudeflow.swarm.mesh.grpc.GrpcCalls;
import io.claudeflow.swarm.mesh.hivemind.ExecutorType;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The environment of a graph's steps: the step's item, and the results of the subtasks that it depends on. */
public final class SubtaskVariables {
    /** Most bytes of all results in one message; the other half of the message is for everything else. */
    private static final long ROOM = GrpcCalls.MESSAGE / 2;
    /** The same for an item of a subtask. Its agent reads what is longer once, and keeps it for the other items. */
    private static final long ITEM_ROOM = 4 << 10;
    /** Most subtasks whose results are kept ready for their next item. */
    private static final int KEPT = 32;
    /** Most bytes of further results in one message; the last result may exceed it. */
    private static final long PAGE = 1 << 20;
    private static final int MAX_FAILURE_CHARS = 200;

    /** The least recently used first. */
    private final LinkedHashMap<Receiver, Assign> kept = new LinkedHashMap<>();

    /** A subtask of one version of one task. What it depends on has ended before its first item starts, and never changes again. */
    private record Receiver(long order, long generation, String subtask) {}

    /** Adds a step's variables and inputs to its assignment. All items of a subtask get the same results, so these are prepared once. */
    void addTo(Assign.Builder assign, Task task, String path) {
        var workflow = task.spec().workflow();
        var subtask = workflow.of(path);
        var item = workflow.item(path);
        if (subtask != null && subtask.items().size() > 1 && !subtask.dependsOn().isEmpty()) {
            var receiver = new Receiver(task.birth().order(), task.about().generation(), subtask.name());
            var results = kept.computeIfAbsent(receiver, _ -> Assign.newBuilder()
                    .addAllInputs(inputs(task, path, ITEM_ROOM))
                    .build());
            kept.putLast(receiver, results);
            if (kept.size() > KEPT) {
                kept.pollFirstEntry();
            }
            assign.mergeFrom(results);
        } else {
            assign.addAllInputs(inputs(task, path, ROOM));
        }
        if (item != null) {
            assign.putEnvironment(AgentVariables.ITEM, item);
        }
    }

    /** The results, in full as far as the ledger has them. */
    private static List<Input> inputs(Task task, String path, long room) {
        var inputs = new ArrayList<Input>();
        var reader = task.spec().at(path);
        if (path.startsWith(StepKey.CHECK)) {
            var answer = task.step(StepKey.checkedBy(path));
            if (answer != null) {
                // The check of a patch must not fail only because the answer beside it has a masked secret.
                inputs.add(input(task, reader, List.of(answer)).setVariable(AgentVariables.ANSWER)
                        .setRequired(!reader.workspace().hasFiles() || reader.script().contains(AgentVariables.ANSWER))
                        .build());
            }
        } else if (StepKey.makesPatch(path)) {
            Optional.ofNullable(VoteSteps.baselineOutput(task))
                    .ifPresent(text -> inputs.add(input(AgentVariables.BASELINE, "baseline", text)));
            TurnReports.notesFor(task, path)
                    .ifPresent(
                            text -> inputs.add(input(AgentVariables.EARLIER_CANDIDATES, "earlier-candidates", text)));
        } else if (!task.spec().workflow().none()) {
            var graph = new SubtaskGraph(task);
            var own = task.spec().workflow().of(path);
            for (var subtask : graph.inputs(path)) {
                inputs.add(input(task, reader, subtask.idle() ? List.of() : graph.steps(subtask))
                        .setVariable(AgentVariables.result(subtask.name()))
                        .setFile(subtask.name())
                        .setListed(subtask.listed())
                        .setListsItems(own != null && subtask.name().equals(own.itemsFrom()))
                        .setRequired(ResultReaders.reads(reader, subtask.name()))
                        .build());
            }
        }
        long left = room;
        for (int i = 0; i < inputs.size(); i++) {
            int size = inputs.get(i).getSerializedSize();
            if (size > left) {
                inputs.set(i, inputs.get(i).toBuilder().clearSaid().setLeftOut(size).build());
            } else {
                left -= size;
            }
        }
        return inputs;
    }

    /** A subtask's results from that item on, as many as fit into one message. */
    public static List<Said> page(Task task, String readerPath, String subtask, int from) {
        var graph = new SubtaskGraph(task);
        var steps = task.spec().workflow().named(subtask).<List<Step>>map(graph::steps).orElse(List.of());
        var page = new ArrayList<Said>();
        long left = PAGE;
        for (int i = from; i < steps.size() && left > 0; i++) {
            var said = said(task, steps.get(i), task.spec().prompts(readerPath));
            left -= said.getSerializedSize();
            page.add(said);
        }
        return page;
    }

    private static Said said(Task task, Step step, boolean forPrompt) {
        var end = step.end();
        var said = Said.newBuilder().setText(step.resultOrEmpty()).setTruncated(end != null && end.truncated());
        var item = forPrompt ? task.spec().workflow().item(step.path()) : null;
        if (item != null) {
            said.setItem(item);
            if (end != null && end.kind() != Step.End.Kind.COMPLETED) {
                var reason = Objects.toString(end.message(), "").lines().findFirst().orElse("it did not run");
                said.setFailure(ShortText.of(reason, MAX_FAILURE_CHARS));
            }
        }
        return said.build();
    }

    private static Input input(String variable, String file, String text) {
        return Input.newBuilder().setVariable(variable).setFile(file).addSaid(Said.newBuilder().setText(text)).build();
    }

    private static Input.Builder input(Task task, TaskSpec reader, List<Step> steps) {
        var input = Input.newBuilder().setGeneration(task.about().generation());
        steps.forEach(step -> input.addSaid(said(task, step, reader.executor().equals(ExecutorType.LLM.word()))));
        var checked = steps.stream().filter(step -> ResultReaders.mindsFlaw(reader, step)).toList();
        new TaskOutputs(task).firstFlaw(checked).ifPresent(input::setFlaw);
        return input;
    }
}
