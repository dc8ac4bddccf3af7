package io.claudeflow.swarm.taskjson;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.UnreadableRequestException;
import io.claudeflow.swarm.mesh.agent.v1.SubmitTask;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.Matching;
import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Timeouts;
import io.claudeflow.swarm.mesh.hivemind.Workspace;
import io.claudeflow.swarm.mesh.task.v1.Work;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Random combinations of fields and defaults. SameTaskIT sends such tasks through the APIs of a running swarm. */
class TaskPlannerTest {
    private static final int TASKS = 2_000;
    private static final ObjectNode EVERY_FIELD = ClientSchema.resource("every-field.yaml");
    private static final TaskContext PLAIN_SWARM = TaskContext.ofSwarm(StepPlace.AGENT, Strategy.PARALLEL, true, true);
    private final ObjectNode values = ClientSchema.resource("field-values.yaml");
    private final Random random = new Random(69);

    TaskPlannerTest() {
        EVERY_FIELD.forEachEntry((field, value) -> values.withArrayProperty(field).add(value));
    }

    private ObjectNode task() {
        var task = Json.MAPPER.createObjectNode().put("task", "true");
        values.forEachEntry((field, choices) -> {
            if (random.nextInt(12) < choices.size()) {
                task.set(field, choices.get(random.nextInt(choices.size())));
            }
        });
        return task;
    }

    private TaskContext swarm() {
        return TaskContext.ofSwarm(StepPlace.values()[random.nextInt(StepPlace.values().length)],
                Strategy.values()[random.nextInt(Strategy.values().length)], random.nextInt(8) > 0,
                random.nextInt(8) > 0);
    }

    /** The spec, or the message of the refusal. */
    private static Object outcome(Supplier<TaskSpec> way) {
        try {
            return way.get();
        } catch (SwarmException | UnreadableRequestException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static Object overHttp(JsonNode task, boolean person) {
        return outcome(() -> SubmittedTask.read(task.toString().getBytes(StandardCharsets.UTF_8), person).spec());
    }

    @Test
    void clientsAndSwarmTasksAgreeExceptAsTheTableSays() {
        int accepted = 0;
        for (int number = 0; number < TASKS; number++) {
            var task = task();
            var person = overHttp(task, true);
            var reserved = TaskSource.SWARMTASK_ONLY.keySet().stream().filter(task::has).toList();
            reserved.forEach(field -> assertTrue(person instanceof String refusal && refusal.contains(field + ": "),
                    task::toString));
            if (reserved.isEmpty()) {
                assertEquals(outcome(TaskPlanner.plan(task, PLAIN_SWARM)::orThrow), person, task::toString);
            }
            if (person instanceof TaskSpec spec) {
                accepted++;
                var agent = overHttp(task, false);
                assertTrue(
                        task.has("tools") || task.has("reuse")
                                ? agent.toString().matches("(tools|reuse): an agent.*")
                                : agent.equals(spec),
                        task::toString);
                assertEquals(spec, TaskPlanner.plan(spec, TaskSource.PERSON).orThrow(), "a member of the bus");
            }
        }
        assertTrue(accepted > TASKS / 3, "only " + accepted + " were accepted");
    }

    @Test
    void theSwarmsDefaultsChangeOnlyTheStrategyAndThePlace() {
        for (int number = 0; number < TASKS; number++) {
            var task = task();
            var swarm = swarm();
            if (TaskPlanner.plan(task, swarm) instanceof TaskPlan.Planned(var spec)
                    && overHttp(task, true) instanceof TaskSpec client) {
                assertEquals(client, spec.toBuilder()
                        .place(StepPlace.AGENT)
                        .warnings(client.warnings())
                        .strategy(task.has("strategy") && !swarm.place().job() ? spec.strategy() : client.strategy())
                        .timeouts(
                                swarm.place().job() && !task.has("startTimeout") ? client.timeouts() : spec.timeouts())
                        .build(), task + " in " + swarm);
            }
        }
    }

    @Test
    void eachFieldHasAnEffectOrAWarningUnlessTheTaskIsRefused() {
        for (int number = 0; number < TASKS; number++) {
            var task = task();
            var swarm = swarm();
            if (TaskPlanner.plan(task, swarm) instanceof TaskPlan.Planned(var spec)) {
                task.fieldNames().forEachRemaining(field -> {
                    var without = TaskPlanner.resolve(task.deepCopy().without(field), swarm);
                    boolean restatesDefault = field.equals("strategy")
                            && task.path(field).asText().equalsIgnoreCase(spec.strategy().name())
                            || field.equals("resume") && task.path(field).asBoolean() == spec.resume().enabled();
                    boolean inPod = swarm.place().job()
                            && Set.of("resources", "nodeSelector", "tolerations", "executorRuntime").contains(field);
                    assertTrue(
                            restatesDefault || inPod || !effective(spec).equals(effective(without))
                                    || spec.warnings().stream().anyMatch(warning -> warning.contains(field)),
                            () -> field + " of " + task + " in " + swarm);
                });
            }
        }
    }

    /** The spec without what the ledger would store, but no step would use. */
    private static TaskSpec effective(TaskSpec spec) {
        boolean job = spec.place().job();
        boolean votes = switch (spec.strategy()) {
            case CONSENSUS -> true;
            case ADAPTIVE ->
                !job && spec.workflow().none() && spec.artifacts().isEmpty() && !spec.workspace().hasFiles();
            default -> false;
        };
        var limits = spec.timeouts();
        return spec.toBuilder()
                .warnings(List.of())
                .consensus(votes ? spec.consensus() : DecisionSettings.NONE)
                .llm(spec.prompts("") ? spec.llm() : spec.llm().withAnswer(null))
                .matching(job ? Matching.of(spec.matching().agentType(), List.of(), Map.of(), null) : spec.matching())
                .timeouts(new Timeouts(limits.run(), job ? null : limits.queue(), limits.start(),
                        spec.place() == StepPlace.FOREIGN_JOB ? null : limits.heartbeat(), limits.deadline(),
                        limits.grace()))
                .agentFields(
                        TaskReader.agentFields(spec).without(spec.workspace().hasFiles() ? "" : "protect").toString())
                .build();
    }

    /** A task that gets the inputs of its parent gets their set-up too. */
    private static String inheritedFields(TaskSpec parent, boolean inputs) {
        var fields = TaskReader.agentFields(parent).without(List.of("protect", "each", "reuse", inputs ? "" : "setup"));
        return fields.isEmpty() ? "" : fields.toString();
    }

    @Test
    void theFramesOfClientsScriptsAndModelsMeanWhatTheirJsonMeans() {
        for (int number = 0; number < TASKS; number++) {
            var parent = TaskPlanner.resolve(task(), PLAIN_SWARM);
            boolean model = random.nextBoolean();
            var executor = model ? "llm" : "shell";
            var parameters = Map.of("in-file", "a", random.nextInt(9) == 0 ? "in_file" : "out", "b");
            var capabilities = List.of("git", "go").subList(0, random.nextInt(3));
            var json = overHttp(Json.MAPPER.valueToTree(Map.of("task", "ls", "executor", executor, "parameters",
                    parameters, "requiredCapabilities", capabilities, "priority", parent.priority())), true);
            assertEquals(json,
                    outcome(FrameFields.plan(Work.newBuilder()
                            .setScript("ls")
                            .setExecutor(executor)
                            .setResume(model)
                            .putAllParameters(parameters)
                            .addAllRequiredCapabilities(capabilities)
                            .setPriority(parent.priority())
                            .build(), true)::orThrow));
            if (parent.llm().problem() == null) {
                var inherited = new Workspace(model ? parent.workspace().inputs() : List.of(),
                        parent.sandboxed("") ? Boolean.TRUE : parent.workspace().sandbox(), null);
                assertEquals(
                        json instanceof TaskSpec spec
                                ? spec.toBuilder()
                                        .llm(parent.llm().inherited(model))
                                        .workspace(inherited)
                                        .agentFields(inheritedFields(parent, model))
                                        .build()
                                : json,
                        outcome(FrameFields.plan(SubmitTask.newBuilder()
                                .setScript("ls")
                                .setExecutor(executor)
                                .putAllParameters(parameters)
                                .addAllRequiredCapabilities(capabilities)
                                .build(), parent)::orThrow));
            }
        }
    }

    @Test
    void aCheckThatCannotRunInASwarmOfJobsFailsTheTask() {
        var task = Map.of("task", "true", "strategy", "consensus", "consensus",
                Map.of("check", Map.of("task", "false")));
        assertTrue(TaskPlanner.plan(task,
                TaskContext.ofSwarm(StepPlace.JOB, Strategy.PARALLEL, true,
                        true)) instanceof TaskPlan.Refused(var reason, var message)
                && reason == TaskPlan.Reason.NOT_PLANNED && message.contains("--execution agent"));
    }

    @Test
    void aScriptAfterAModelsEditsIsSandboxedUnlessTheTaskSaysOtherwise() {
        var task = Json.MAPPER.createObjectNode().put("task", "sh test.sh");
        task.putArray("inputs").addObject().put("upload", "sha256:" + "0".repeat(64));
        task.putArray("subtasks").addObject().put("name", "edit").put("executor", "llm").put("task", "Edit test.sh.");
        task.withArray("subtasks").addObject().put("name", "beside").put("task", "ls");
        var spec = TaskPlanner.plan(task, PLAIN_SWARM).orThrow();
        assertEquals(List.of(true, false), List.of(spec.sandboxed(""), spec.sandboxed("sub/beside")));
        assertEquals(false, TaskPlanner.plan(task.put("sandbox", false), PLAIN_SWARM).orThrow().sandboxed(""));
    }
}
