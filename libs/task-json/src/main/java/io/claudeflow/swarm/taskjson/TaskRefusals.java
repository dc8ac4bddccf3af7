package io.claudeflow.swarm.taskjson;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.mesh.artifact.ArtifactFiles;
import io.claudeflow.swarm.mesh.hivemind.ExecutorType;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.Subtask;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import io.claudeflow.swarm.taskjson.TaskPlan.Reason;
import io.claudeflow.swarm.taskjson.TaskPlan.Refused;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The fields of a task that cannot run, alone or together. The CRD repeats a few of these rules, so that kubectl refuses early. */
final class TaskRefusals {
    private static final String INJECT = "set executorRuntime: inject";
    private static final List<Rule> CONFLICTS = List.of(
            new Rule(spec -> foreign(spec) && spec.usesLlm(),
                    "executor: llm needs an image with the agent in it; remove executorImage, or " + INJECT),
            new Rule(
                    spec -> foreign(spec)
                            && spec.workflow().subtasks().stream().anyMatch(subtask -> subtask.itemsFrom() != null),
                    "itemsFrom: needs an image with the agent in it; list the items in the spec, or " + INJECT),
            new Rule(spec -> foreign(spec) && !spec.llm().models().isEmpty(),
                    "languageModels: need an image with the agent in it; " + INJECT),
            new Rule(spec -> foreign(spec) && !spec.artifacts().isEmpty(),
                    "artifacts: need an image with the agent in it; use a volume instead, or " + INJECT),
            new Rule(spec -> foreign(spec) && (spec.workspace().hasFiles() || spec.sandboxed("")),
                    "inputs, sandbox: need an image with the agent in it; " + INJECT),
            new Rule(spec -> foreign(spec) && !spec.agentFields().isEmpty(),
                    "setup, borrow, protect, each, reuse, network, flex: need an image with the agent in it; "
                            + INJECT),
            new Rule(spec -> spec.strategy() == Strategy.CONSENSUS && !spec.workflow().none(),
                    "strategy: consensus does not go with subtasks"),
            new Rule(spec -> spec.strategy() == Strategy.CONSENSUS && !spec.artifacts().isEmpty(),
                    "artifacts: do not go with strategy consensus, where agents vote only on results"),
            // The agent copies those folders from outside the sandbox.
            new Rule(spec -> !spec.resume().paths().isEmpty() && spec.hasSandboxedStep(),
                    "checkpoint.path: does not go with the sandbox; remove it, or set sandbox: false"),
            new Rule(spec -> spec.workspace().continues() != null && (!spec.prompts("") || spec.script().isEmpty()),
                    "continues: needs executor llm, and the next message in task"),
            new Rule(spec -> isOn(spec, "inTurn") && !spec.votesOnPatches(),
                    "consensus.inTurn: needs strategy consensus and inputs"),
            new Rule(spec -> isOn(spec, "patchReview") && !(isOn(spec, "inTurn") && spec.usesLlm()),
                    "consensus.patchReview: needs consensus.inTurn and executor llm"),
            new Rule(
                    spec -> !spec.consensus().fields().getOrDefault("parts", "1").equals("1")
                            && !(isOn(spec, "inTurn") && spec.usesLlm() && hasBaseline(spec)),
                    "consensus.parts: needs consensus.inTurn, executor llm and consensus.check, and does not go with consensus.baseline: false"),
            needsBaseline("requireProof"), needsBaseline("stopIfPassing"), needsBaseline("stopIfMissing"));

    private static Rule needsBaseline(String field) {
        return new Rule(
                spec -> isOn(spec, field) && !hasBaseline(spec),
                "consensus." + field
                        + ": needs strategy consensus, inputs and consensus.check, and does not go with consensus.baseline: false");
    }

    private static boolean hasBaseline(TaskSpec spec) {
        return spec.votesOnPatches() && spec.checked() && !"false".equals(spec.consensus().fields().get("baseline"));
    }

    private static boolean isOn(TaskSpec spec, String field) {
        return "true".equals(spec.consensus().fields().get(field));
    }

    private record Rule(Predicate<TaskSpec> broken, String message) {}

    private TaskRefusals() {}

    /** The rules on what only a SwarmTask or its swarm says. Null: none is broken. */
    static @Nullable Refused ofFields(JsonNode task, TaskSpec spec, TaskContext context) {
        if (context.source() != TaskSource.SWARMTASK) {
            return null;
        }
        var unplanned = unplanned(task, spec);
        if (unplanned != null) {
            return new Refused(Reason.NOT_PLANNED, unplanned);
        }
        if (task.path("environment")
                .findValues("valueFrom")
                .stream()
                .anyMatch(source -> source.has("secretKeyRef") == source.has("configMapKeyRef"))) {
            return new Refused(Reason.NOT_AVAILABLE,
                    "spec.environment[].valueFrom: has to have either secretKeyRef or configMapKeyRef.");
        }
        if (!spec.place().job() && Stream.of("executorImage", "secrets", "persistentVolumes").anyMatch(task::has)) {
            return invalid(
                    "spec.execution is agent, but spec.executorImage, spec.secrets and spec.persistentVolumes need a Job; leave spec.execution out, or say job.");
        }
        boolean storesResult = task.path("result").has("memoryKey");
        if (!context.hasMemory() && (storesResult || task.has("reuse") || !spec.artifacts().isEmpty())) {
            return invalid(
                    (storesResult ? "spec.result.memoryKey" : task.has("reuse") ? "spec.reuse" : "spec.artifacts")
                            + ": the SwarmCluster has no memory; give it spec.memory.");
        }
        return spec.usesLlm() && !context.hasModel()
                ? invalid(
                        "spec.executor is llm, but the SwarmCluster has no language model; connect one with swarm llm use PROVIDER/MODEL, or set its spec.agentTemplate.llm, where {} runs a local one.")
                : null;
    }

    private static @Nullable String unplanned(JsonNode task, TaskSpec spec) {
        if (Stream.concat(Stream.of(task), task.path("subtasks").valueStream())
                .anyMatch(step -> step.has("executor") && ExecutorType.of(step.path("executor").asText()).isEmpty())) {
            return "spec.executor: http and plugin are not planned; use shell, and call the service or the program in the script.";
        }
        if (task.path("subtasks").valueStream().anyMatch(TaskRefusals::asksForVote)) {
            return "spec.subtasks[].strategy consensus is not planned; make that part a task of its own, with spec.strategy consensus.";
        }
        return asksForVote(task) && spec.checked() && spec.place().job()
                ? "spec.consensus.check: candidates and their checks cannot be Jobs, and this swarm runs tasks as Jobs; set spec.execution to agent, as with --execution agent."
                : null;
    }

    static boolean asksForVote(JsonNode step) {
        return step.path("strategy").asText().equals("consensus");
    }

    /** Null: no rule is broken. */
    static @Nullable Refused of(TaskSpec spec, TaskSource source) {
        var items = ItemSettings.of(spec.agentFields());
        if (!source.trusted() && items.reuse() != null) {
            return new Refused(Reason.FORBIDDEN,
                    "reuse: an agent may not choose it, because other tasks rely on these results");
        }
        if (!source.trusted() && !spec.llm().tools().isEmpty()) {
            return new Refused(Reason.FORBIDDEN,
                    "tools: an agent may not choose them; a task from swarm-agent submit inherits those of its parent");
        }
        if (!source.usesKubernetes() && spec.workspace().needsKubernetes()) {
            return invalid("inputs: each needs an upload; git and configMap are for SwarmTasks");
        }
        if (ExecutorType.of(spec.executor()).isEmpty()) {
            return invalid("executor: '" + spec.executor() + "' is not available in this release; allowed is "
                    + ExecutorType.allowed());
        }
        for (var rule : CONFLICTS) {
            if (rule.broken().test(spec)) {
                return invalid(rule.message());
            }
        }
        return Stream
                .concat(spec.artifacts().stream().map(ArtifactFiles::problem),
                        Stream.of(spec.llm().problem(), ScriptInputValidator.problem(spec), spec.workspace().problem(),
                                problem(spec.workflow()), problem(spec, items)))
                .filter(Objects::nonNull)
                .findFirst()
                .map(TaskRefusals::invalid)
                .orElse(null);
    }

    private static @Nullable String problem(Workflow workflow) {
        var names = new HashSet<String>();
        for (var subtask : workflow.subtasks()) {
            if (!names.add(subtask.name())) {
                return "subtasks: '" + subtask.name() + "' is there twice";
            }
        }
        for (var subtask : workflow.subtasks()) {
            for (var needed : subtask.dependsOn()) {
                if (!names.contains(needed)) {
                    return "subtasks: '" + subtask.name() + "' depends on '" + needed + "', which is not there";
                }
            }
        }
        return null;
    }

    private static @Nullable String problem(TaskSpec spec, ItemSettings items) {
        if (items.reuse() != null && (!spec.artifacts().isEmpty() || spec.strategy() == Strategy.CONSENSUS)) {
            return "reuse: keeps only the results of items, so it goes with neither artifacts nor candidates";
        }
        if (items.each().data() != null && spec.workflow().subtasks().stream().filter(Subtask::listed).count() > 1) {
            return "each.data: needs a task in which only one subtask has items";
        }
        try {
            var _ = Optional.ofNullable(items.each().pattern()).map(ItemSettings::matcher);
            return null;
        } catch (PatternSyntaxException e) {
            return "each.pattern: " + e.getDescription();
        }
    }

    private static boolean foreign(TaskSpec spec) {
        return spec.place() == StepPlace.FOREIGN_JOB;
    }

    private static Refused invalid(String message) {
        return new Refused(Reason.INVALID, message);
    }
}
