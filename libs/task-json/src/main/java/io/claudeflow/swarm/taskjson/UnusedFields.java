package io.claudeflow.swarm.taskjson;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.Subtask;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The warnings about fields that were set, and have no effect in the way that their task runs. */
final class UnusedFields {
    private UnusedFields() {}

    /** About the fields that the spec does not keep. */
    static List<String> ofFields(JsonNode task, TaskSpec spec) {
        var warnings = new ArrayList<String>();
        if (!spec.place().job() && Stream.of("resources", "nodeSelector", "tolerations").anyMatch(task::hasNonNull)) {
            warnings.add(
                    "resources, nodeSelector and tolerations apply only to a Job, and this task runs on an agent; set execution: job");
        }
        if (!spec.place().job() && task.hasNonNull("executorRuntime")) {
            warnings.add("executorRuntime has no effect, because the task has no executorImage");
        }
        if (spec.place().job() && TaskRefusals.asksForVote(task)) {
            warnings.add(
                    "strategy consensus has no effect, because this swarm runs tasks as Jobs; set execution: agent");
        }
        if (spec.place().job() && task.hasNonNull("preferredSpecialization")) {
            warnings.add("preferredSpecialization applies only to agents, and this task runs as a Job");
        }
        if (task.path("checkpoint").hasNonNull("interval") && spec.resume().paths().isEmpty()) {
            warnings.add("checkpoint.interval has no effect without checkpoint.path");
        }
        if (task.path("consensus").path("weights").has("by") && !spec.consensus().fields().containsKey("weights.by")) {
            warnings.add("consensus.weights.by has no effect, because this release learns no weights");
        }
        if (task.path("subtasks")
                .valueStream()
                .anyMatch(subtask -> !subtask.path("strategy").asText("parallel").equals("parallel"))) {
            warnings.add("the strategy of a subtask has no effect; set its parallelism to 1 to run one item at a time");
        }
        task.path("unmasked")
                .valueStream()
                .filter(name -> task.path("environment")
                        .valueStream()
                        .noneMatch(variable -> variable.path("name").equals(name)))
                .findFirst()
                .ifPresent(name -> warnings
                        .add("unmasked: " + name.asText() + " is not the name of a variable in environment"));
        return warnings;
    }

    static List<String> of(TaskSpec spec) {
        var warnings = new ArrayList<String>();
        if (spec.llm().answer() != null && (!spec.prompts("") || spec.script().isEmpty())) {
            warnings.add(spec.usesLlm()
                    ? "answer is not checked, because it applies only to the task's own prompt; give each subtask its own answer"
                    : "answer is not checked, because it applies only to executor llm");
        }
        spec.workflow()
                .subtasks()
                .stream()
                .filter(subtask -> subtask.answer() != null && !spec.prompts(StepKey.SUB + subtask.name()))
                .findFirst()
                .ifPresent(subtask -> warnings.add("the answer of subtask " + subtask.name()
                        + " is not checked, because it applies only to executor llm"));
        if (!spec.consensus().fields().isEmpty() && !mayVote(spec)) {
            warnings.add("consensus has no effect, because the agents do not vote; "
                    + (spec.place().job() || !spec.workflow().none()
                            ? "they do so only in a task without subtasks and Jobs"
                            : "set strategy: consensus"));
        } else if ("true".equals(spec.consensus().fields().get("baseline"))
                && !(spec.votesOnPatches() && spec.checked())) {
            warnings.add("consensus.baseline has no effect without inputs and consensus.check");
        }
        if (mayVote(spec) && !spec.canRepair() && !spec.consensus().fields().getOrDefault("repairs", "0").equals("0")) {
            warnings.add(
                    "consensus.repairs has no effect, because only a prompt with inputs and consensus.check can repair its patch");
        }
        if (spec.place().job() && (spec.timeouts().queue() != null || !spec.matching().selector().isEmpty()
                || !spec.matching().capabilities().isEmpty())) {
            warnings.add(
                    "queueTimeout, agentSelector and requiredCapabilities apply only to agents, and this task runs as a Job; use startTimeout and nodeSelector");
        }
        if (spec.place() == StepPlace.FOREIGN_JOB && spec.timeouts().heartbeat() != null) {
            warnings.add("heartbeatTimeout has no effect in an image without the agent; set executorRuntime: inject");
        }
        var items = ItemSettings.of(spec.agentFields());
        if (!items.none() && spec.workflow().subtasks().stream().noneMatch(Subtask::listed)) {
            warnings.add("each and reuse have no effect, because the task has no items");
        } else if (Boolean.TRUE.equals(items.each().isolate()) && items.each().pattern() == null) {
            warnings.add("each.isolate has no effect without each.pattern");
        }
        var listed = spec.workflow().subtasks().stream().filter(Subtask::listed).toList();
        if (items.looksUp() && !listed.isEmpty()
                && listed.stream().noneMatch(subtask -> spec.prompts(StepKey.SUB + subtask.name()))) {
            warnings.add(
                    "each.sources has no effect, because only the answers to a prompt are looked up, and the items run a script");
        }
        if (!spec.workspace().hasFiles() && !TaskReader.agentFields(spec).path("protect").isEmpty()) {
            warnings.add("protect has no effect without inputs");
        }
        if (TaskReader.agentFields(spec).path("network") instanceof BooleanNode network && !network.booleanValue()
                && !spec.hasSandboxedStep()) {
            warnings.add("network: false has no effect, because no step runs in the sandbox; set sandbox: true");
        }
        return warnings;
    }

    private static boolean mayVote(TaskSpec spec) {
        return spec.strategy() == Strategy.CONSENSUS || spec.strategy() == Strategy.ADAPTIVE && spec.workflow().none()
                && !spec.place().job() && spec.artifacts().isEmpty() && !spec.workspace().hasFiles();
    }
}
