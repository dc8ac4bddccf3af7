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
 * Decides what a task means, for every way to submit one. Pure. The hive-mind adds only the checks that need its state: room in the ledger,
 * the topology, the swarm's rules for votes, and the releases of its replicas.
 */
public final class TaskPlanner {
    private TaskPlanner() {}

    /** @param fields those of a SwarmTask's spec, as a record, a map or JSON. Their types were checked by a schema or a protocol. */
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

    /** The same for a task that has its defaults already: one from a member of the bus, or a changed one. Planning twice changes nothing. */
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

    /** Only applies the defaults. It is for a task that was accepted before, and goes on even if it would be refused now. */
    public static TaskSpec resolve(Object fields, TaskContext context) {
        var task = tree(fields);
        var spec = new TaskReader(JsonFields.ofTree(task)).read(context.place());
        return switch (context.source().defaults) {
            case NONE -> spec;
            case SWARM -> spec.toBuilder()
                    .strategy(strategy(spec, task.hasNonNull("strategy"), context.strategy()))
                    .consensus(TaskReader.withoutLearnedWeights(spec.consensus()))
                    .build();
            case PARENT -> inherit(task, spec, context, false);
            case PARENT_AND_INPUTS -> inherit(task, spec, context, true);
        };
    }

    static JsonNode tree(Object fields) {
        return fields instanceof JsonNode json ? json : JsonFields.ofValue(fields).json();
    }

    /** Several agents would repeat the effects of subtasks and Jobs. They work on copies of files only if the task itself asks for it. */
    private static Strategy strategy(TaskSpec spec, boolean own, Strategy ofSwarm) {
        var wanted = own ? spec.strategy() : ofSwarm;
        boolean repeatable = !spec.place().job()
                && (own || spec.workflow().none() && spec.artifacts().isEmpty() && !spec.workspace().hasFiles());
        return wanted == Strategy.CONSENSUS && !repeatable ? Strategy.PARALLEL : wanted;
    }

    private static TaskSpec inherit(JsonNode task, TaskSpec spec, TaskContext context, boolean inputs) {
        var parent = Objects.requireNonNull(context.parent());
        // Without the set-up, it would borrow the dependencies that the set-up has replaced.
        var borrowed = TaskReader.agentFields(parent).retain(inputs ? List.of("borrow", "setup") : List.of("borrow"));
        return spec.toBuilder()
                .priority(task.hasNonNull("priority") ? spec.priority() : parent.priority())
                .llm(parent.llm().inherited(spec.usesLlm()))
                .workspace(new Workspace(inputs ? parent.workspace().inputs() : List.of(),
                        parent.sandboxed(context.parentStep()) ? Boolean.TRUE : parent.workspace().sandbox(), null))
                .agentFields(borrowed.isEmpty() ? "" : borrowed.toString())
                .build();
    }
}
