package io.claudeflow.swarm.mesh.hivemind;

import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link TaskSpec}. A field that is not set gets the default that all APIs share. Each API only parses its own format, and leaves the
 * defaults to this class and to {@link Matching#of}, {@link Timeouts#of}, {@link Retries#of} and {@link Resume#of}.
 */
public final class TaskSpecBuilder {
    private String executor = ExecutorType.SHELL.word();
    private String script = "";
    private Map<String, String> parameters = Map.of();
    private Map<String, String> environment = Map.of();
    private int priority = TaskPriority.DEFAULT;
    private Matching matching = Matching.ANY;
    private Timeouts timeouts = Timeouts.DEFAULT;
    private Retries retries = Retries.DEFAULT;
    private Resume resume = Resume.NEVER;
    private StepPlace place = StepPlace.AGENT;
    private Workflow workflow = Workflow.NONE;
    private Strategy strategy = Strategy.PARALLEL;
    private DecisionSettings consensus = DecisionSettings.NONE;
    private LlmSettings llm = LlmSettings.NONE;
    private List<String> artifacts = List.of();
    private List<String> referencedVariables = List.of();
    private String agentFields = "";
    private String onExit = "";
    private Workspace workspace = Workspace.NONE;
    private List<String> warnings = List.of();

    TaskSpecBuilder() {}

    TaskSpecBuilder(TaskSpec spec) {
        executor = spec.executor();
        script = spec.script();
        parameters = spec.parameters();
        environment = spec.environment();
        priority = spec.priority();
        matching = spec.matching();
        timeouts = spec.timeouts();
        retries = spec.retries();
        resume = spec.resume();
        place = spec.place();
        workflow = spec.workflow();
        strategy = spec.strategy();
        consensus = spec.consensus();
        llm = spec.llm();
        artifacts = spec.artifacts();
        referencedVariables = spec.referencedVariables();
        agentFields = spec.agentFields();
        onExit = spec.onExit();
        workspace = spec.workspace();
        warnings = spec.warnings();
    }

    /** Null leaves the executor as it is. */
    public TaskSpecBuilder executor(@Nullable String value) {
        executor = value == null ? executor : value;
        return this;
    }

    /** Null leaves the script as it is. */
    public TaskSpecBuilder script(@Nullable String value) {
        script = value == null ? script : value;
        return this;
    }

    public TaskSpecBuilder parameters(Map<String, String> value) {
        parameters = value;
        return this;
    }

    public TaskSpecBuilder environment(Map<String, String> value) {
        environment = value;
        return this;
    }

    /** From 0 to 100. */
    public TaskSpecBuilder priority(int value) {
        priority = value;
        return this;
    }

    public TaskSpecBuilder matching(Matching value) {
        matching = value;
        return this;
    }

    public TaskSpecBuilder timeouts(Timeouts value) {
        timeouts = value;
        return this;
    }

    public TaskSpecBuilder retries(Retries value) {
        retries = value;
        return this;
    }

    public TaskSpecBuilder resume(Resume value) {
        resume = value;
        return this;
    }

    public TaskSpecBuilder place(StepPlace value) {
        place = value;
        return this;
    }

    public TaskSpecBuilder workflow(Workflow value) {
        workflow = value;
        return this;
    }

    public TaskSpecBuilder strategy(Strategy value) {
        strategy = value;
        return this;
    }

    public TaskSpecBuilder consensus(DecisionSettings value) {
        consensus = value;
        return this;
    }

    public TaskSpecBuilder llm(LlmSettings value) {
        llm = value;
        return this;
    }

    public TaskSpecBuilder artifacts(List<String> value) {
        artifacts = value;
        return this;
    }

    public TaskSpecBuilder referencedVariables(List<String> value) {
        referencedVariables = value;
        return this;
    }

    /** A JSON object, or empty. */
    public TaskSpecBuilder agentFields(String value) {
        agentFields = value;
        return this;
    }

    /** A script, or empty. */
    public TaskSpecBuilder onExit(String value) {
        onExit = value;
        return this;
    }

    public TaskSpecBuilder workspace(Workspace value) {
        workspace = value;
        return this;
    }

    public TaskSpecBuilder warnings(List<String> value) {
        warnings = value;
        return this;
    }

    /** Throws IllegalArgumentException for a priority outside its range. */
    public TaskSpec build() {
        return new TaskSpec(executor, script, parameters, environment, priority, matching, timeouts, retries, resume,
                place, workflow, strategy, consensus, llm, artifacts, referencedVariables, agentFields, workspace,
                onExit, warnings);
    }
}
