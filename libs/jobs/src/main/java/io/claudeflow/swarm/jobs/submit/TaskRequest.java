package io.claudeflow.swarm.jobs.submit;

import static io.claudeflow.swarm.client.caller.Usage.require;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.client.task.TaskDraft;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Describes a new task. A {@link Submission} turns the request into a SwarmTask. A field without a description here is the option of
 * {@code swarm task submit} with that name, and null leaves the choice to the swarm.
 *
 * @param script null: the task is a prompt, or a copy that keeps its script
 * @param namePrefix the beginning of a generated name
 * @param job the value of the {@link JobLabel}; null: the task is no job, and does not expire
 * @param alwaysBudgeted whether the submission sets and reports the default budget. Otherwise it does so only for a prompt with items
 * @param defaultCost dollars that replace the default in tokens if the prices of all models are known
 * @param retries -1: the swarm's default
 * @param awaited whether the caller waits for the task's end
 */
public record TaskRequest(@Nullable String script, @Nullable String from, @Nullable String name, String namePrefix,
        @Nullable String job, Map<String, String> labels, Map<String, String> annotations, ModelRequest model,
        CandidateRequest vote, InputRequest inputs, ItemRequest items, RepositoryRequest repositories,
        boolean alwaysBudgeted, @Nullable BigDecimal defaultCost, @Nullable String setup, @Nullable String onExit,
        @Nullable Boolean sandbox, @Nullable Boolean network, @Nullable String execution, @Nullable String cluster,
        @Nullable String type, List<String> capabilities, List<String> specialization, Map<String, String> parameters,
        List<String> artifacts, @Nullable String timeout, @Nullable String priority, int retries, boolean awaited) {
    public static final String SCRIPT_OR_PROMPT = "give either a script or a command, or --prompt with its --tool options";

    public TaskRequest {
        labels = Collections.unmodifiableMap(new LinkedHashMap<>(labels));
        annotations = Collections.unmodifiableMap(new LinkedHashMap<>(annotations));
        capabilities = List.copyOf(capabilities);
        specialization = List.copyOf(specialization);
        parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
        artifacts = List.copyOf(artifacts);
    }

    /** Collects the fields of a {@link TaskRequest}. One thread uses a builder. */
    public static final class Builder {
        public @Nullable String script;
        public @Nullable String from;
        public @Nullable String name;
        public String namePrefix = "prompt-";
        public @Nullable String job;
        public Map<String, String> labels = Map.of();
        public Map<String, String> annotations = Map.of();
        public ModelRequest.Builder model = new ModelRequest.Builder();
        public CandidateRequest.Builder vote = new CandidateRequest.Builder();
        public InputRequest.Builder inputs = new InputRequest.Builder();
        public ItemRequest.Builder items = new ItemRequest.Builder();
        public RepositoryRequest.Builder repositories = new RepositoryRequest.Builder();
        public boolean alwaysBudgeted;
        public @Nullable BigDecimal defaultCost;
        public @Nullable String setup;
        public @Nullable String onExit;
        public @Nullable Boolean sandbox;
        public @Nullable Boolean network;
        public @Nullable String execution;
        public @Nullable String cluster;
        public @Nullable String type;
        public List<String> capabilities = List.of();
        public List<String> specialization = List.of();
        public Map<String, String> parameters = Map.of();
        public List<String> artifacts = List.of();
        public @Nullable String timeout;
        public @Nullable String priority;
        public int retries = -1;
        public boolean awaited;

        public TaskRequest build() {
            return new TaskRequest(script, from, name, namePrefix, job, labels, annotations, model.build(),
                    vote.build(), inputs.build(), items.build(), repositories.build(), alwaysBudgeted, defaultCost,
                    setup, onExit, sandbox, network, execution, cluster, type, capabilities, specialization, parameters,
                    artifacts, timeout, priority, retries, awaited);
        }
    }

    /**
     * Begins the request of a job: a prompt that the caller waits for, that expires, and that has a budget even if {@code tokens} is null.
     *
     * @param job the value of the {@link JobLabel}
     */
    public static Builder ofJob(String job, String prompt, @Nullable Long tokens) {
        var request = new Builder();
        request.job = job;
        request.namePrefix = job + "-";
        request.model.prompt = prompt;
        request.model.tokens = tokens;
        request.alwaysBudgeted = true;
        request.awaited = true;
        return request;
    }

    /** The fields that may still change when a {@link Submission} has read the request's files. */
    public static final class Changes {
        public @Nullable String name;
        public Map<String, String> labels;
        public Map<String, String> annotations;
        public @Nullable String cluster;
        public List<String> models;
        public boolean stopIfMissing;
        public final ItemRequest.Builder items;

        private Changes(TaskRequest request) {
            name = request.name;
            labels = request.labels;
            annotations = request.annotations;
            cluster = request.cluster;
            models = request.model.names();
            stopIfMissing = request.vote.stopIfMissing();
            items = request.items.toBuilder();
        }
    }

    /** Returns a copy of this request with changed fields. */
    TaskRequest with(Consumer<Changes> change) {
        var changed = new Changes(this);
        change.accept(changed);
        return new TaskRequest(script, from, changed.name, namePrefix, job, changed.labels, changed.annotations,
                model.withNames(changed.models), vote.withStopIfMissing(changed.stopIfMissing), inputs,
                changed.items.build(), repositories, alwaysBudgeted, defaultCost, setup, onExit, sandbox, network,
                execution, changed.cluster, type, capabilities, specialization, parameters, artifacts, timeout,
                priority, retries, awaited);
    }

    /** The {@link #labels}, with the label of a job. */
    Map<String, String> allLabels() {
        var all = new HashMap<>(labels);
        if (job != null) {
            all.put(JobLabel.NAME, job);
        }
        return all;
    }

    /** Whether the caller waits for the task's end. A sample and a table imply that. */
    public boolean waits() {
        return awaited || items.sample() != null || items.output() != null;
    }

    public boolean hasFiles() {
        return inputs.given() || repositories.given();
    }

    /** Throws Invalid for fields that do not go together. */
    void check() {
        repositories.check(from != null, inputs.given() || items.given(),
                model.tokens() != null || model.maxCost() != null,
                awaited);
        items.check(from != null, inputs.given());
        require(from == null && !items.given() || !vote.given(),
                "--from, --each, --item and --rows go with neither --candidates nor --check nor --in-turn");
        require(model.given() || model.tools().isEmpty(), SCRIPT_OR_PROMPT);
        require(model.given() || script != null || from != null,
                "name a script file (swarm task submit count.sh), or a command after -- (swarm task submit -- wc -w README.md)");
        require(!alwaysBudgeted || model.tokens() == null || model.tokens() > 0,
                "--tokens needs a number of at least 1");
        ModelRequest.checkMaxCost(model.maxCost());
        vote.validate(model, hasFiles(), from != null, sandbox != null);
    }

    /** @param text the script or the prompt */
    TaskDraft draft(String text) {
        return new TaskDraft(name, namePrefix, text, cluster, type, capabilities, parameters, timeout, priority,
                retries, model.given() ? model.tools() : null);
    }

    /** The further fields of the spec that depend neither on files nor on the swarm. */
    ObjectNode fields(String text, TaskBudget budget) {
        var fields = JsonNodeFactory.instance.objectNode()
                .put("sandbox", sandbox)
                .put("onExit", onExit)
                .put("execution", execution)
                .put("setup", setup);
        if (network != null) {
            fields.put("network", network);
        }
        model.addTo(fields, alwaysBudgeted ? TaskBudget.NONE : budget);
        specialization.forEach(subject -> fields.withArrayProperty("preferredSpecialization").add(subject));
        artifacts.forEach(path -> fields.withArrayProperty("artifacts").add(path));
        vote.addTo(fields, model, hasFiles());
        if (items.given() && from == null) {
            fields.putNull("task")
                    .put("failFast", false)
                    .putArray("subtasks")
                    .addObject()
                    .put("name", "each")
                    .put("task", text);
        }
        if (job != null) {
            fields.put("ttlSecondsAfterFinished", JobLabel.LIFETIME.toSeconds());
        }
        if (alwaysBudgeted) {
            // The budget comes last, because a running task is recognised by a hash of its spec's text.
            fields.withObjectProperty("budget").put("tokens", budget.tokens()).put("cost", budget.cost()).removeNulls();
            RequestBudget.growing(this, budget)
                    .ifPresent(limit -> fields.withObjectProperty("consensus").put("growingBudget", limit));
        }
        return fields;
    }
}
