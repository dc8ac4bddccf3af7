package io.claudeflow.swarm.taskjson;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.http.JsonFields;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.ExecutorType;
import io.claudeflow.swarm.mesh.hivemind.Matching;
import io.claudeflow.swarm.mesh.hivemind.OnLost;
import io.claudeflow.swarm.mesh.hivemind.Resume;
import io.claudeflow.swarm.mesh.hivemind.Retries;
import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.Subtask;
import io.claudeflow.swarm.mesh.hivemind.TaskPriority;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Timeouts;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import io.claudeflow.swarm.mesh.hivemind.Workspace;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Turns the JSON of a task into the ledger's spec. The JSON fits the schema already: either the API server or {@link TaskSchema} has checked
 * it. A field that this class does not read goes to the agent, in {@link TaskSpec#agentFields}.
 */
public final class TaskReader {
    /** This limit is far enough below the largest number of milliseconds in a long that durations can be added up to deadlines without overflow. */
    static final Duration MAX_DURATION = Duration.ofDays(5_000_000_000L);

    private final JsonFields fields;
    private final TreeSet<String> unread = new TreeSet<>();

    TaskReader(JsonFields fields) {
        this.fields = fields;
        fields.json().fieldNames().forEachRemaining(unread::add);
        unread.remove("requestId");
        unread.remove("name");
    }

    /** Reads the {@code spec.consensus} of a SwarmCluster. */
    public static DecisionSettings consensus(Object consensus) {
        return withoutLearnedWeights(new TaskReader(JsonFields.ofValue(Map.of("consensus", consensus))).consensus());
    }

    /** Removes the setting for learned weights. The CRDs allow it, but this release does not learn weights. */
    static DecisionSettings withoutLearnedWeights(DecisionSettings settings) {
        var known = new HashMap<>(settings.fields());
        known.remove("weights.by", "learned");
        return new DecisionSettings(known);
    }

    /** A copy of {@link TaskSpec#agentFields}. */
    static ObjectNode agentFields(TaskSpec spec) {
        return spec.agentFields().isEmpty()
                ? Json.MAPPER.createObjectNode()
                : Json.read(spec.agentFields(), ObjectNode.class);
    }

    /** Converts a priority that the schema allows, a word or a number, to its number. A missing priority gives the default. */
    public static int priority(JsonNode wordOrNumber) {
        return TaskPriority.WORDS.getOrDefault(wordOrNumber.asText(), wordOrNumber.asInt(TaskPriority.DEFAULT));
    }

    /** Like {@link #priority}, for the priority field of a SwarmTask. */
    public static int priorityOfSwarmTask(@Nullable Object priority) {
        return priority(Json.MAPPER.valueToTree(priority));
    }

    /** Reads a budget that the schema allows. */
    public static TaskBudget budget(JsonNode budget) {
        return new TaskBudget(budget.hasNonNull("tokens") ? budget.path("tokens").longValue() : null,
                integer(budget.path("turns")),
                budget.hasNonNull("cost") ? BigDecimal.valueOf(budget.path("cost").doubleValue()) : null);
    }

    TaskSpec read(StepPlace place) {
        var spec = TaskSpec.builder()
                .place(place)
                .executor(take("executor").textValue())
                .script(take("task").textValue())
                .parameters(map(take("parameters")))
                .environment(environment(take("environment")))
                .referencedVariables(take("environment").valueStream()
                        .filter(variable -> variable.hasNonNull("valueFrom"))
                        .map(variable -> variable.path("name").asText())
                        .toList())
                .priority(priority(take("priority")))
                .matching(matching())
                .timeouts(Timeouts.of(duration("timeout"), duration("queueTimeout"), duration("startTimeout"),
                        duration("heartbeatTimeout"), duration("deadline"), place))
                .retries(retries(take("retries")))
                .workflow(new Workflow(take("subtasks").valueStream().map(this::subtask).toList(),
                        take("failFast").asBoolean(true)))
                .strategy(Strategy.valueOf(take("strategy").asText("parallel").toUpperCase(Locale.ROOT)))
                .consensus(consensus())
                .llm(llm())
                .workspace(workspace())
                .onExit(take("onExit").asText(""))
                .artifacts(list(take("artifacts")));
        spec.resume(resume(spec.build().usesLlm()));
        fields.throwErrors();
        return spec.agentFields(unreadFields()).build();
    }

    /** The value of a field, which then counts as read. */
    private JsonNode take(String field) {
        unread.remove(field);
        return fields.json().path(field);
    }

    private String unreadFields() {
        var rest = Json.MAPPER.createObjectNode();
        unread.stream()
                .filter(field -> fields.has(field) && !TaskSource.SWARMTASK_ONLY.containsKey(field))
                .forEach(field -> rest.set(field, fields.value(field)));
        // The fields are sorted, so that equal tasks give equal text whatever the original order of their fields was.
        if (rest.path("each") instanceof ObjectNode each) {
            var sorted = rest.putObject("each");
            each.propertyStream()
                    .sorted(Map.Entry.comparingByKey())
                    .forEach(field -> sorted.set(field.getKey(), field.getValue()));
        }
        return rest.isEmpty() ? "" : rest.toString();
    }

    private Workspace workspace() {
        var inputs = take("inputs").valueStream()
                .map(input -> new Workspace.Input(input.path("path").asText(""), input.path("upload").textValue(),
                        input.at("/git/url").textValue(), input.at("/git/ref").textValue(),
                        input.at("/configMap/name").textValue()))
                .toList();
        var sandbox = take("sandbox");
        return new Workspace(inputs, sandbox.isBoolean() ? sandbox.booleanValue() : null,
                take("continues").textValue());
    }

    private DecisionSettings consensus() {
        unread.remove("consensus");
        return new DecisionSettings(fields.flat("consensus"));
    }

    private Matching matching() {
        var selector = take("agentSelector");
        var matching = Matching.of(take("agentType").textValue(), list(take("requiredCapabilities")),
                map(selector.path("matchLabels")),
                selector.path("name").textValue());
        var preferred = list(take("preferredSpecialization"));
        return preferred.isEmpty() ? matching : matching.preferring(preferred);
    }

    private Retries retries(JsonNode retries) {
        return Retries.of(integer(retries.path("limit")), duration("retries.backoff", retries.path("backoff")),
                retries.path("onLost").asText().equals("never") ? OnLost.NEVER : OnLost.RETRY);
    }

    private LlmSettings llm() {
        var budget = budget(take("budget"));
        return new LlmSettings(list(take("tools")), list(take("approve")), schema(take("answer")), budget.tokens(),
                budget.turns(), List.of(), null).with(budget).withModels(list(take("languageModels")));
    }

    private Resume resume(boolean byDefault) {
        var checkpointMountPath = take("persistentVolumes").valueStream()
                .filter(declaredVolume -> declaredVolume.path("name").asText().equals("checkpoint"))
                .findFirst()
                .map(declaredVolume -> declaredVolume.path("mountPath").asText())
                .orElse(null);
        boolean enabled = take("resume").asBoolean(byDefault);
        var checkpoint = take("checkpoint");
        return Resume.of(enabled, duration("checkpoint.interval", checkpoint.path("interval")),
                checkpoint.path("path").asText(enabled ? checkpointMountPath : null));
    }

    private Subtask subtask(JsonNode json) {
        var subtask = new Subtask(json.path("name").asText(), json.path("task").asText(), list(json.path("dependsOn")),
                json.path("agentType").textValue(), json.path("when").textValue(), List.of(),
                json.path("parallelism").intValue(),
                json.path("optional").booleanValue(), json.path("executor").textValue(), schema(json.path("answer")),
                null, false);
        if (json.hasNonNull("itemsFrom")) {
            var source = json.path("itemsFrom").asText();
            // A prompt gets only its own item, unless it also depends on the source. Otherwise each prompt would pay for the tokens of the whole list.
            boolean isPrompt = ExecutorType.LLM.word().equals(json.path("executor").asText(take("executor").asText()));
            return (isPrompt && !subtask.dependsOn().contains(source) ? subtask.withItemOnly() : subtask).from(source);
        }
        return json.hasNonNull("items") ? subtask.each(list(json.path("items"))) : subtask;
    }

    private static Map<String, String> environment(JsonNode variables) {
        var environment = new HashMap<String, String>();
        variables.valueStream()
                .filter(variable -> !variable.hasNonNull("valueFrom"))
                .forEach(
                        variable -> environment.put(variable.path("name").asText(), variable.path("value").asText("")));
        return environment;
    }

    private @Nullable Duration duration(String field) {
        return duration(field, take(field));
    }

    private @Nullable Duration duration(String path, JsonNode text) {
        if (!text.isTextual()) {
            return null;
        }
        try {
            var duration = Durations.parse(text.textValue());
            if (duration.compareTo(MAX_DURATION) <= 0) {
                return duration;
            }
        } catch (IllegalArgumentException e) {
            // The schema has checked the format, so parsing can only fail because the duration is too long.
        }
        return fields.wrong(path, "is " + text + ", which is too long; shorten it or leave it out");
    }

    private static @Nullable String schema(JsonNode answer) {
        return answer.isObject() ? answer.toString() : null;
    }

    private static @Nullable Integer integer(JsonNode number) {
        return number.isNumber() ? number.intValue() : null;
    }

    private static List<String> list(JsonNode texts) {
        return texts.valueStream().map(JsonNode::asText).toList();
    }

    private static Map<String, String> map(JsonNode texts) {
        var map = new HashMap<String, String>();
        texts.forEachEntry((name, text) -> map.put(name, text.asText()));
        return map;
    }
}
