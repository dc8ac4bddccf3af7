package io.claudeflow.swarm.hivemind.ledger.task;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepTree;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.text.EnumNames;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.hivemind.ItemSources;
import io.claudeflow.swarm.mesh.hivemind.SubtaskState;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One run of a subtask, a candidate or a check, as shown to people. Null: unknown, or none.
 *
 * @param phase as for a subtask
 * @param agent that runs it, or ran it last
 * @param duration of the last attempt that has ended
 * @param message why it has not completed, or why its last attempt has failed
 * @param sourcesKey the key in the shared memory of sources that have more values than {@code sources}
 * @param spentBudget the name of the {@link SpentBudget} that has ended it, such as {@code TaskTokens}
 */
public record StepSummary(String subtask, @Nullable String item, String phase, @Nullable String agent, int attempts,
        @Nullable String duration, @Nullable Integer exitCode, @Nullable String result, boolean resultTruncated,
        @Nullable String message, @Nullable String resultKey, String step, @Nullable List<String> warnings,
        @Nullable ItemSources sources, @Nullable String sourcesKey, @Nullable String spentBudget) {
    /** The candidates and the checks count as the items of two subtasks with these names. */
    public static StepSummary of(Task task, Step step) {
        var label = task.spec().workflow().label(step.path()).split("/", 2);
        var end = step.end();
        var last = step.last();
        var sources = new TaskSources(task).of(step);
        var warnings = Stream.concat(
                sources.stream().flatMap(own -> Stream.of(own.warning(), own.loss())).filter(text -> !text.isEmpty()),
                new TaskOutputs(task).warnings(step).stream()).toList();
        var assignment = step.assignment();
        var phase = phase(task, step);
        var message = phase == SubtaskState.Phase.COMPLETED ? null : message(step);
        return new StepSummary(label[0], label.length == 1 ? null : label[1],
                phase.word(),
                assignment == null ? null : assignment.agentName(), step.begun(),
                last == null ? null : Durations.format(Duration.ofMillis(last.millis())), step.exitCode(),
                end == null ? null : end.result(), end != null && end.truncated(), message,
                Results.key(step.resultOrEmpty(), end != null && end.truncated()), step.path(),
                warnings.isEmpty() ? null : warnings,
                sources.flatMap(own -> ItemSources.parse(own.json())).orElse(null),
                sources.filter(own -> !own.digest().isEmpty())
                        .map(own -> AgentVariables.RESULTS + "/" + own.digest())
                        .orElse(null),
                SpentBudget.namedIn(message).map(EnumNames::pascal).orElse(null));
    }

    /** The phase of a run. An item that has its answer counts as completed, even if its task was being stopped by then. */
    public static SubtaskState.Phase phase(Task task, Step step) {
        return new TaskSources(task).wasAnsweredLate(step) ? SubtaskState.Phase.COMPLETED : phase(step);
    }

    public static SubtaskState.Phase phase(Step step) {
        return step.failure() == null ? SubtaskGraph.phase(StepTree.of(List.of(step))) : SubtaskState.Phase.FAILED;
    }

    private static @Nullable String message(Step step) {
        var end = step.end();
        if (end == null) {
            return step.last() == null || step.last().failure().isEmpty() ? null : step.last().failure();
        }
        return end.kind() == Step.End.Kind.COMPLETED ? null : Objects.requireNonNullElse(step.failure(), end.message());
    }
}
