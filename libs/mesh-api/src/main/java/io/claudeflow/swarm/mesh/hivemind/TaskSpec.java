package io.claudeflow.swarm.mesh.hivemind;

import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The specification of a task, with all defaults filled in. At most 256 KiB as JSON, plus 1 MiB of items.
 *
 * @param executor    the word of a {@link ExecutorType}
 * @param script      the script's text
 * @param parameters  passed to the script as {@code SWARM_PARAM_<NAME>}
 * @param environment additional variables of the script
 * @param priority    0 to 100, higher first
 * @param matching    which agents may run it
 * @param place       where it runs
 * @param workflow    its subtasks; if there are any, the script is optional and runs last
 * @param strategy    how the parts are run
 * @param consensus   for strategy consensus: how the agents vote on the answers
 * @param artifacts files and folders that steps produce, relative to their working directory
 * @param referencedVariables names of the variables whose values are in Secrets or ConfigMaps
 * @param agentFields the fields that only agents read, as a JSON object; empty: none
 * @param onExit a script that runs after any end; empty: none
 * @param warnings sentences about fields that were set and have no effect
 */
public record TaskSpec(String executor, String script, Map<String, String> parameters, Map<String, String> environment,
        int priority, Matching matching, Timeouts timeouts, Retries retries, Resume resume, StepPlace place,
        Workflow workflow, Strategy strategy, DecisionSettings consensus,
        LlmSettings llm,
        List<String> artifacts, List<String> referencedVariables, String agentFields, Workspace workspace,
        String onExit, List<String> warnings) {
    /** The key of the check among the settings for consensus. */
    public static final String CHECK = "check.task";

    public TaskSpec {
        artifacts = List.copyOf(artifacts);
        referencedVariables = List.copyOf(referencedVariables);
        warnings = List.copyOf(warnings);
        // Sorted, so that equal specs have the same serialised bytes in every JVM.
        parameters = Collections.unmodifiableMap(new TreeMap<>(parameters));
        environment = Collections.unmodifiableMap(new TreeMap<>(environment));
        if (priority < 0 || priority > 100) {
            throw new IllegalArgumentException("priority: " + priority + " is not in 0 to 100");
        }
    }

    /** Begins with the defaults of a script that any agent may run. */
    public static TaskSpecBuilder builder() {
        return new TaskSpecBuilder();
    }

    /** Begins with what this one says. */
    public TaskSpecBuilder toBuilder() {
        return new TaskSpecBuilder(this);
    }

    /** A copy with another priority, 0 to 100. */
    public TaskSpec withPriority(int other) {
        return other == priority ? this : toBuilder().priority(other).build();
    }

    /** The total number of characters in its scripts, items, capabilities and variables. */
    public long size() {
        long size = script.length() + onExit.length() + agentFields.length()
                + Objects.toString(llm.answer(), "").length();
        for (var subtask : workflow.subtasks()) {
            size += subtask.script().length() + Objects.toString(subtask.answer(), "").length()
                    + subtask.items().stream().mapToLong(String::length).sum();
        }
        for (var word : matching.capabilities()) {
            size += word.length();
        }
        for (var map : List.of(parameters, environment, matching.selector(), consensus.fields())) {
            for (var entry : map.entrySet()) {
                size += entry.getKey().length() + entry.getValue().length();
            }
        }
        return size;
    }

    /** A copy for other agents. */
    public TaskSpec with(Matching other) {
        return toBuilder().matching(other).build();
    }

    /** A copy with these parameters in addition to its own, or in their place. */
    public TaskSpec withParameters(Map<String, String> changed) {
        var all = new TreeMap<>(parameters);
        all.putAll(changed);
        return toBuilder().parameters(all).build();
    }

    /** A copy with another budget; null: the same. */
    public TaskSpec withBudget(@Nullable TaskBudget budget) {
        return budget == null ? this : toBuilder().llm(llm.with(budget)).build();
    }

    /** A copy with another workflow. */
    public TaskSpec with(Workflow other) {
        return toBuilder().workflow(other).build();
    }

    /** A copy with another strategy. */
    public TaskSpec with(Strategy other) {
        return toBuilder().strategy(other).build();
    }

    /** The spec of the step with that path: for a subtask, with its script, executor, schema and agent type instead of the task's. A review or a coordinator has no tools and no files. */
    public TaskSpec at(String path) {
        if (path.equals(StepKey.EXIT)) {
            return toBuilder().executor(ExecutorType.SHELL.word())
                    .script(onExit)
                    .timeouts(Timeouts.of(null, null, timeouts.start(), null, null, place))
                    .artifacts(List.of())
                    .resume(Resume.of(false, null, null))
                    .build();
        }
        if (path.startsWith(StepKey.CHECK)) {
            return toBuilder().executor(ExecutorType.SHELL.word())
                    .script(consensus.fields().getOrDefault(CHECK, ""))
                    .build();
        }
        if (StepKey.isQuestion(path)) {
            return toBuilder().llm(LlmSettings.NONE.withModels(llm.models()))
                    .environment(Map.of())
                    .referencedVariables(List.of())
                    .agentFields(TaskScripts.onlyFlex(this))
                    .workspace(Workspace.NONE)
                    .resume(Resume.of(true, null, null))
                    .build();
        }
        var subtask = workflow.of(path);
        if (subtask == null) {
            return this;
        }
        var type = subtask.agentType() == null ? matching.agentType() : subtask.agentType();
        return toBuilder().script(subtask.script())
                .executor(subtask.executor())
                .llm(llm.withAnswer(subtask.answer()))
                .matching(new Matching(type, matching.capabilities(), matching.specialization(), matching.selector()))
                .build();
    }

    /** Whether the step with that path has the executor llm. */
    public boolean prompts(String path) {
        var subtask = workflow.of(path);
        return !path.startsWith(StepKey.CHECK) && !path.equals(StepKey.EXIT) && ExecutorType.LLM.word()
                .equals(subtask == null || subtask.executor() == null ? executor : subtask.executor());
    }

    /**
     * Whether that step is a conversation without a shell, which uses its agent only to wait. A part of a divided failure counts as one too, because
     * the parts must run side by side even in a swarm with few agents, and mostly wait for their model.
     */
    public boolean onlyConverses(String path) {
        return prompts(path) && (StepKey.isQuestion(path) || path.startsWith(StepKey.PART)
                || !llm.tools().contains(LlmSettings.SHELL));
    }

    /** Whether one of its steps has the executor llm. */
    public boolean usesLlm() {
        var word = ExecutorType.LLM.word();
        return executor.equals(word)
                || workflow.subtasks().stream().anyMatch(subtask -> word.equals(subtask.executor()));
    }

    /** Whether the commands of that step ask for a sandbox. By default they do if a model has written them, or has written files that they may run. */
    public boolean sandboxed(String path) {
        return !StepKey.isQuestion(path)
                && Objects.requireNonNullElse(workspace.sandbox(), runsModelsWork(path));
    }

    private boolean runsModelsWork(String path) {
        if (prompts(path)) {
            return llm.tools().contains(LlmSettings.SHELL) || workspace.hasFiles()
                    || ItemSettings.of(agentFields).each().data() != null;
        }
        if (path.startsWith(StepKey.CHECK)) {
            return usesLlm();
        }
        return !path.equals(StepKey.EXIT) && (workspace.hasFiles() || !artifacts.isEmpty())
                && workflow.ancestors(path).stream().anyMatch(earlier -> prompts(StepKey.SUB + earlier));
    }

    /** Whether any step of the task asks for a sandbox. */
    public boolean hasSandboxedStep() {
        return sandboxed("") || checked() && sandboxed(StepKey.CHECK)
                || workflow.subtasks().stream().anyMatch(subtask -> sandboxed(StepKey.SUB + subtask.name()));
    }

    /** Whether several candidates work on copies of its inputs, and one of their patches is chosen. */
    public boolean votesOnPatches() {
        return strategy == Strategy.CONSENSUS && workspace.hasFiles();
    }

    /** Whether its candidates are conversations whose patches have to pass a check. */
    public boolean canRepair() {
        return votesOnPatches() && checked() && usesLlm();
    }

    /** Whether a script checks the answers before the agents vote on them. */
    public boolean checked() {
        return consensus.fields().containsKey(CHECK);
    }

    /** A script for any agent, with default settings. */
    public static TaskSpec shell(String script) {
        return builder().script(script).build();
    }
}
