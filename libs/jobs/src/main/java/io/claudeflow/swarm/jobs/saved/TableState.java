package io.claudeflow.swarm.jobs.saved;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.client.task.UsageCost;
import io.claudeflow.swarm.jobs.extract.ExtractRequest;
import io.claudeflow.swarm.jobs.extract.parts.PartSummary;
import io.claudeflow.swarm.jobs.table.answers.Explode;
import io.claudeflow.swarm.jobs.table.sums.GivenRules;
import io.claudeflow.swarm.mesh.hivemind.PersonName;
import io.claudeflow.swarm.tables.book.TableRules;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The definition of a saved table, and how far its last batch is. Its JSON is a stored format. One thread uses an instance. */
final class TableState {
    private static final int FORMAT = 1;

    String name = "New table";
    /** The columns and the instructions as the person has typed them. */
    String fields = "";
    String prompt = "";
    /** What each document is asked, as {@link ExtractRequest#recorded(Caller)} returns it. A later release therefore asks the same. */
    ObjectNode question = JsonNodeFactory.instance.objectNode();
    /** Empty: the swarm's default. */
    List<String> models = List.of();
    /** The task of {@code swarm extract} from which the table was made; empty: there is none. */
    String origin = "";
    Phase phase = Phase.IDLE;
    /** Why the last batch has failed. */
    String failure = "";
    /** A task of the batch that has not been read to its end; empty: there is none. */
    String task = "";
    /** The most that the batch may cost; null: it has the default budget. */
    @Nullable
    BigDecimal maxCost;
    /** What the table had cost before the batch. */
    BigDecimal costBefore = BigDecimal.ZERO;
    /** The {@code status.usage} of each task of the table, by the task's name. */
    ObjectNode usages = JsonNodeFactory.instance.objectNode();
    /** The usage of the last batch that a model has answered, and the number of those answers. The projected cost follows from both. */
    JsonNode measuredUsage = JsonNodeFactory.instance.objectNode();
    long measuredDocuments;

    /** The names are stored. */
    enum Phase {
        IDLE,
        SAMPLING,
        SAMPLED,
        RUNNING,
        /** A person has asked for a stop, and the console that runs the batch has not suspended its task yet. */
        STOPPING,
        STOPPED,
        BUDGET_SPENT,
        FAILED;

        /** Whether a console has to work on the table. */
        boolean isActive() {
            return this == SAMPLING || this == RUNNING || this == STOPPING;
        }
    }

    static TableState of(JsonNode json) {
        Usage.require(json.path("format").asInt() == FORMAT,
                "This table was saved by a later release, or its file table.json is damaged.");
        var state = new TableState();
        state.name = json.path("name").asText();
        state.fields = json.path("fields").asText();
        state.prompt = json.path("prompt").asText();
        state.question = json.withObjectProperty("question");
        state.models = json.path("models").valueStream().map(JsonNode::asText).toList();
        state.origin = json.path("origin").asText();
        state.phase = Phase.valueOf(json.path("phase").asText());
        state.failure = json.path("failure").asText();
        state.task = json.path("task").asText();
        state.maxCost = json.path("maxCost").isNumber() ? json.path("maxCost").decimalValue() : null;
        state.costBefore = json.path("costBefore").decimalValue();
        state.usages = json.withObjectProperty("usages");
        state.measuredUsage = json.path("measuredUsage");
        state.measuredDocuments = json.path("measuredDocuments").asLong();
        return state;
    }

    ObjectNode json() {
        var json = JsonNodeFactory.instance.objectNode()
                .put("format", FORMAT)
                .put("name", name)
                .put("fields", fields)
                .put("prompt", prompt)
                .put("origin", origin)
                .put("phase", phase.name())
                .put("failure", failure)
                .put("task", task)
                .put("maxCost", maxCost)
                .put("costBefore", costBefore)
                .put("measuredDocuments", measuredDocuments);
        models.forEach(json.putArray("models")::add);
        json.set("question", question);
        json.set("usages", usages);
        return json.set("measuredUsage", measuredUsage);
    }

    /** The tasks that the table has created. */
    List<String> ownTasks() {
        return Stream.concat(usages.propertyStream().map(Map.Entry::getKey), Stream.of(task))
                .filter(one -> !one.isEmpty() && !one.equals(origin))
                .distinct()
                .toList();
    }

    UsageCost cost() {
        var all = usages.valueStream().toList();
        return UsageCost.of(all.isEmpty() ? MissingNode.getInstance() : PartSummary.sum(all));
    }

    /** The cost of all calls that had a price. */
    BigDecimal spent() {
        return usages.valueStream()
                .map(usage -> usage.path("cost").decimalValue())
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** What the batch may still cost; null: it has the default budget. */
    @Nullable
    BigDecimal costLeft() {
        return maxCost == null ? null : maxCost.subtract(spent()).add(costBefore);
    }

    /** Returns a task that has all that a table needs of a task: the schema, the list that gives the rows, the rules and the submitter. */
    NamedTask asTask(String id, KubeObject cluster, String person) {
        var request = ExtractRequest.ofRecord(question);
        var task = JsonNodeFactory.instance.objectNode();
        task.putObject("metadata").put("name", id).put("uid", id).put("namespace", cluster.namespace());
        task.withObject("/spec")
                .putArray("subtasks")
                .addObject()
                .put("name", Document.SUBTASK)
                .set("answer", question.withObjectProperty("schema"));
        Tasks.addAnnotations(task, Map.of(PersonName.ANNOTATION, person));
        Tasks.addAnnotations(task, new Explode(Objects.requireNonNullElse(request.explode(), "")).annotations());
        Tasks.addAnnotations(task,
                GivenRules.annotations(new TableRules(request.rules(), List.of(), request.droppedRules())));
        return new NamedTask(id, new KubeObject(task), cluster);
    }
}
