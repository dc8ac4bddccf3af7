package io.claudeflow.swarm.hivemind.ledger.step;

import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.agent.HeadAndTail;
import io.claudeflow.swarm.mesh.hivemind.ExecutorType;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Tells from the text of a script or a condition whether it reads the result of a subtask. Many steps depend on others only for their order,
 * and need not fail when such a result is cut or masked. A name that is computed counts as every name. Pure.
 */
public final class ResultReaders {
    private static final Pattern VARIABLE = Pattern
            .compile(AgentVariables.RESULT_PREFIX + "\\w*+(\\$|\\{|%|['\"] *\\+)?");
    private static final Pattern FILE = Pattern
            .compile(AgentVariables.RESULT_FOLDER + "[}\"]*+(?:/([a-z0-9-]++)(?!\"?[$*?\\[{]))?");
    private static final Pattern STEP = Pattern
            .compile("\\bsteps\\b(?:\\.(\\w++)(?!\\()|\\[['\"]([\\w-]+)['\"]])?(\\.phase\\b)?");

    private ResultReaders() {}

    /** @param step the spec of the step that gets the result. A prompt reads all of them */
    public static boolean reads(TaskSpec step, String subtask) {
        var variable = AgentVariables.result(subtask);
        return step.executor().equals(ExecutorType.LLM.word())
                || VARIABLE.matcher(step.script())
                        .results()
                        .anyMatch(match -> match.group().equals(variable) || match.group(1) != null
                                || match.group().endsWith("_"))
                || FILE.matcher(step.script())
                        .results()
                        .anyMatch(match -> match.group(1) == null || match.group(1).equals(subtask));
    }

    /** @param when null: there is no condition */
    public static boolean conditionReads(@Nullable String when, String subtask) {
        return when != null && STEP.matcher(when).results().anyMatch(match -> {
            var name = match.group(1) == null ? match.group(2) : match.group(1);
            return name == null || name.equals(subtask) && match.group(3) == null;
        });
    }

    /** Whether a flaw in the source's result keeps a step from reading it. A model is meant to see secrets masked, so it minds only a cut. */
    public static boolean mindsFlaw(TaskSpec step, Step source) {
        return !step.executor().equals(ExecutorType.LLM.word())
                || StepTrait.TRUNCATED.holds(source) && HeadAndTail.name(source.resultOrEmpty()).isEmpty();
    }
}
