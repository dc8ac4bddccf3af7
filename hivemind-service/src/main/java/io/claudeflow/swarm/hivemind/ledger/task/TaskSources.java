package io.claudeflow.swarm.hivemind.ledger.task;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.mesh.hivemind.ItemSources;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Read-only queries on where the values of a task's items were found. */
public final class TaskSources {
    private static final String TO_CHECK = "to check";
    /** A ledger that release 0.4.0 has stored lacks the sources that agents have reported. */
    private static final StepOutput.Sources UNRECORDED = new StepOutput.Sources(ItemSources.NOT_CHECKED,
            ItemSources.NONE.json(), "",
            "not checked: the hive-mind has no record of the lookup, as happens during an upgrade; run the item again",
            "");

    private final Task task;
    private final TaskOutputs outputs;
    private final boolean wanted;

    public TaskSources(Task task) {
        this.task = task;
        outputs = new TaskOutputs(task);
        wanted = ItemSettings.of(task.spec().agentFields()).looksUp();
    }

    /**
     * Whether the step is an item whose answer has arrived while its task was being stopped. The ledger ends such a step as cancelled, but keeps its
     * result. Unlike a script, a prompt that is cut off has no result.
     */
    boolean wasAnsweredLate(Step step) {
        var end = step.end();
        return end != null && end.kind() == Step.End.Kind.CANCELLED && !end.truncated()
                && !step.resultOrEmpty().isEmpty() && isItemOfPrompt(step);
    }

    private boolean isItemOfPrompt(Step step) {
        return step.path().startsWith(StepKey.SUB) && step.begun() > 0 && task.spec().prompts(step.path())
                && task.spec().workflow().item(step.path()) != null;
    }

    /** Empty unless the step is an answered item of a prompt in a task with each.sources. */
    Optional<StepOutput.Sources> of(Step step) {
        if (!wanted || !isItemOfPrompt(step) || !outputs.completed(step) && !wasAnsweredLate(step)) {
            return Optional.empty();
        }
        return Optional.ofNullable(outputs.of(step)).map(StepOutput::sources).or(() -> Optional.of(UNRECORDED));
    }

    /** Returns at most three sentences, however many items there are. It reads all steps. */
    public List<String> warnings() {
        var items = items();
        return Stream.of(summary(items, TO_CHECK, TaskSources::reasonToCheck),
                summary(items, "not checked",
                        sources -> sources.status().equals(ItemSources.NOT_CHECKED) ? sources.warning() : ""),
                summary(items, "sources are incomplete", StepOutput.Sources::loss)).flatMap(Optional::stream).toList();
    }

    int countToCheck() {
        return (int) items().stream().filter(step -> !reasonToCheck(of(step).orElseThrow()).isEmpty()).count();
    }

    /** Returns the one of the {@link #warnings} that counts the items to check. */
    Optional<String> toCheckWarning() {
        return summary(items(), TO_CHECK, TaskSources::reasonToCheck);
    }

    private List<Step> items() {
        return wanted ? task.steps().stream().filter(step -> of(step).isPresent()).toList() : List.of();
    }

    private static String reasonToCheck(StepOutput.Sources sources) {
        return sources.status().equals(ItemSources.TO_CHECK) ? sources.warning() : "";
    }

    /** @param sentence is empty for an item that is not concerned, and otherwise begins with the heading */
    private Optional<String> summary(List<Step> items, String heading, Function<StepOutput.Sources, String> sentence) {
        var concerned = items.stream().filter(step -> !sentence.apply(of(step).orElseThrow()).isEmpty()).toList();
        return concerned.stream()
                .findFirst()
                .map(first -> heading + ": " + concerned.size() + " of " + items.size() + " "
                        + new SubtaskGraph(task).stepsNoun() + (concerned.size() == 1 ? ", " : ", such as ")
                        + outputs.label(first) + ": "
                        + sentence.apply(of(first).orElseThrow()).replaceFirst("^" + heading + ": ", ""));
    }
}
