package io.claudeflow.swarm.taskjson;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.kit.http.JsonFields;
import io.claudeflow.swarm.kit.http.UnreadableRequestException;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Workspace;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Validates a task and applies its defaults, for every way of submitting a task. This class has no side effects. The hive-mind adds only the checks that
 * need its state: room in the ledger, the topology, and the swarm's rules for votes.
 */
public final class TaskPlanner {
    private TaskPlanner() {}

    /** @param fields the fields of a SwarmTask's spec, as a record, a map or JSON. A schema or a protocol has already checked their types. */
    public static TaskPlan plan(Object fields, TaskContext context) {
        var task = tree(fields);
        try {
            var spec = resolve(task, context);
            var refused = TaskRefusals.ofFields(task, spec, context);
            return refused != null
                    ? refused
                    : plan(spec.toBuilder().warnings(UnusedFields.ofFields(task, spec)).build(), context.source());
        } catch (UnreadableRequestException | IllegalArgumentException e) {
            return new TaskPlan.Refused(TaskPlan.Reason.INVALID,
                    context.source() == TaskSource.SWARMTASK
                            ? "spec." + e.getMessage() + "."
                            : String.valueOf(e.getMessage()));
        }
    }

    /** Plans a task that already has its defaults, such as a task from a member of the bus or a changed task. Planning a task twice changes nothing. */
    public static TaskPlan plan(TaskSpec spec, TaskSource source) {
        var refused = TaskRefusals.of(spec, source);
        if (refused != null) {
            return refused;
        }
        var unused = UnusedFields.of(spec);
        return new TaskPlan.Planned(unused.isEmpty()
                ? spec
                : spec.toBuilder()
                        .warnings(Stream.concat(spec.warnings().stream(), unused.stream()).distinct().toList())
                        .build());
    }

    /** Only applies the defaults. This is for a task that was accepted earlier, and that must continue even if it would be refused now. */
    public static TaskSpec resolve(Object fields, TaskContext context) {
        var task = tree(fields);
        var spec = new TaskReader(JsonFields.ofTree(task)).read(context.place());
        return switch (context.source()) {
            case PERSON, AGENT -> spec;
            case SWARMTASK -> spec.toBuilder()
                    .strategy(strategy(spec, task.hasNonNull("strategy"), context.strategy()))
                    .consensus(TaskReader.withoutLearnedWeights(spec.consensus()))
                    .build();
            case SCRIPT -> inherit(task, spec, context, false);
            case MODEL -> inherit(task, spec, context, true);
        };
    }

    static JsonNode tree(Object fields) {
        return fields instanceof JsonNode json ? json : JsonFields.ofValue(fields).json();
    }

    /**
     * Chooses the strategy. Consensus runs the task on several agents, which would repeat the effects of subtasks and Jobs, or work on copies of its
     * files. So a Job never uses consensus, and a task with subtasks, artifacts or files uses it only if the task itself asks for it.
     */
    private static Strategy strategy(TaskSpec spec, boolean setByTask, Strategy swarmDefault) {
        var wanted = setByTask ? spec.strategy() : swarmDefault;
        boolean repeatable = !spec.place().job()
                && (setByTask || spec.workflow().none() && spec.artifacts().isEmpty() && !spec.workspace().hasFiles());
        return wanted == Strategy.CONSENSUS && !repeatable ? Strategy.PARALLEL : wanted;
    }

    private static TaskSpec inherit(JsonNode task, TaskSpec spec, TaskContext context, boolean inheritInputs) {
        var parent = Objects.requireNonNull(context.parent());
        // The set-up is inherited with the inputs. Without it, the new task would borrow the dependencies that the parent's set-up has replaced.
        var borrowed = TaskReader.agentFields(parent)
                .retain(inheritInputs
                        ? List.of("borrow", "network", "flex", "setup")
                        : List.of("borrow", "network", "flex"));
        return spec.toBuilder()
                .priority(task.hasNonNull("priority") ? spec.priority() : parent.priority())
                .llm(parent.llm().inherited(spec.usesLlm()))
                .workspace(new Workspace(inheritInputs ? parent.workspace().inputs() : List.of(),
                        parent.sandboxed(context.parentStep()) ? Boolean.TRUE : parent.workspace().sandbox(), null))
                .agentFields(borrowed.isEmpty() ? "" : borrowed.toString())
                .build();
    }
}
