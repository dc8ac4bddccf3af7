package io.claudeflow.swarm.jobs.submit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.selection.KubeTarget;
import io.claudeflow.swarm.client.task.Clusters;
import io.claudeflow.swarm.client.task.FollowedJobs;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.RunningTwins;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.jobs.input.EarlierUploads;
import io.claudeflow.swarm.jobs.models.ModelList;
import io.claudeflow.swarm.jobs.models.ModelPrices;
import io.claudeflow.swarm.jobs.models.ModelSetting;
import io.claudeflow.swarm.jobs.patch.EarlierVerdicts;
import io.claudeflow.swarm.jobs.repository.RepositoryList;
import io.claudeflow.swarm.jobs.repository.Spending;
import io.claudeflow.swarm.jobs.table.items.ItemList;
import io.claudeflow.swarm.jobs.table.items.Sample;
import io.claudeflow.swarm.jobs.table.runs.RunContents;
import io.claudeflow.swarm.kit.text.JsonTree;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.mesh.llm.DefaultBudget;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.input.InputFiles;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns a {@link TaskRequest} into a SwarmTask. It reads the request's files once, before a swarm is needed. It is immutable, and its copies with
 * other fields share those files. Blocks.
 */
public final class Submission {
    private static final String NOT_UPLOADED = "not-uploaded";

    private final TaskRequest request;
    private final Caller caller;
    private final String text;
    private final @Nullable InputFiles files;
    private final ItemList items;
    private final @Nullable JsonNode schema;
    private final RepositoryList repositories;
    /** The budget of a part of a table; null: it follows from the request. */
    private final @Nullable TaskBudget share;

    /**
     * @param created false if an equal task was running already
     * @param sample null: the task has all items
     */
    public record Submitted(KubeObject swarm, KubeObject task, boolean created, @Nullable Sample sample) {}

    /** Throws Invalid for a wrong field or file. */
    public Submission(TaskRequest request, Caller caller) throws InterruptedException {
        this.request = request;
        this.caller = caller;
        var prompt = request.model().prompt();
        request.check();
        text = prompt == null ? Objects.requireNonNullElse(request.script(), "") : prompt;
        files = request.inputs().given() ? request.inputs().read(caller) : null;
        if (files != null && request.vote().check() != null) {
            files.addConflicts(caller.directory());
        }
        request.vote().warnOfIgnoredFolder(files, caller);
        var _ = request.items().outputFile(caller);
        items = request.items().read(caller, files);
        schema = request.model().wholeSchema();
        repositories = request.repositories().read(caller);
        share = null;
    }

    private Submission(Submission other, TaskRequest request, Caller caller, @Nullable TaskBudget share) {
        this.request = request;
        this.caller = caller;
        this.share = share;
        items = Objects.requireNonNullElse(request.items().collected(), other.items);
        text = other.text;
        files = other.files;
        schema = other.schema;
        repositories = other.repositories;
    }

    /** Returns the same submission with changed fields. The text, the schema, the inputs and the repositories are not read again. */
    public Submission with(Consumer<TaskRequest.Changes> change) {
        return new Submission(this, request.with(change), caller, share);
    }

    /** Returns the same submission with other items. */
    public Submission withItems(ItemList other) {
        return with(task -> task.items.collected = other);
    }

    /** Returns the submission of one part of a table. It reports nothing, because the table has one budget and one progress. */
    public Submission asPart(ItemList other, TablePart part, TaskBudget budget) {
        var ofPart = request.with(task -> {
            task.items.collected = other;
            task.name = part.taskName();
            task.labels = new HashMap<>(task.labels);
            task.labels.put(TablePart.LABEL, part.table());
            task.annotations = new HashMap<>(task.annotations);
            task.annotations.put(TablePart.ANNOTATION, part.place());
        });
        return new Submission(this, ofPart, Caller.of(Listener.SILENT, caller.variables(), caller.directory()), budget);
    }

    /** The script or the prompt. */
    public String text() {
        return text;
    }

    /** The schema of the answer; null: any text. */
    public @Nullable JsonNode schema() {
        return schema;
    }

    public TaskRequest request() {
        return request;
    }

    public int itemCount() {
        return items.names().size();
    }

    /** A hash of the prompt and the schema, which together are what each item is asked. */
    public String questionDigest() {
        return Sha256.hex(text + (schema == null ? "null" : JsonTree.text(schema))).substring(0, 16);
    }

    /** @param swarm null in a dry run */
    private TaskBudget budget(@Nullable KubeObject swarm) {
        if (share != null) {
            return share;
        } else if (!request.alwaysBudgeted() && (swarm == null || !measuresDefault())) {
            return new TaskBudget(request.model().tokens(), null, request.model().maxCost());
        }
        var names = items.sample(Objects.requireNonNullElse(request.items().sample(), itemCount()));
        return budget(names.stream().map(this::content), items.documents() || request.items().each() != null, swarm);
    }

    /** Whether this is a prompt whose default budget follows from the lengths of its items, although it is no job. */
    private boolean measuresDefault() {
        return !request.alwaysBudgeted() && request.model().given() && request.items().given() && request.from() == null
                && request.model().tokens() == null && request.model().maxCost() == null;
    }

    /** Reports and returns the budget of a job with all these items, however many tasks they need. */
    public TaskBudget budgetOfTable(Stream<FileVersion> contents, KubeObject swarm) {
        requireFlexTier(swarm);
        return budget(contents, request.items().rows() == null, swarm);
    }

    /** Throws Invalid if the task asks for the flex tier, and one of its models is known to lack it. */
    private void requireFlexTier(KubeObject swarm) {
        if (!Boolean.TRUE.equals(request.model().flex())) {
            return;
        }
        var models = new ModelList(swarm);
        var names = request.model().names().isEmpty() && request.vote().inTurn()
                ? models.defaults()
                : models.select(request.model().names());
        // Only candidates use the models before the last one.
        var problem = ModelPrices.flexProblem(swarm,
                request.vote().given() || names.isEmpty() ? names : List.of(names.getLast()));
        Usage.require(problem.isEmpty(),
                "--flex: " + problem.orElse("") + "; choose another model with --model, or leave out --flex");
        caller.listener().say("flex: each call costs half the price, and may take 15 minutes");
    }

    private TaskBudget budget(Stream<FileVersion> contents, boolean areFiles, @Nullable KubeObject swarm) {
        var limits = new RequestBudget(request, MeasuredBudget.of(request.vote().count(request.hasFiles()),
                request.model().tokens() == null ? contents : Stream.of(),
                DefaultBudget.Item.of(areFiles, !request.model().tools().isEmpty()), text, schema));
        if (swarm == null) {
            return limits.withoutPrices();
        }
        var prices = request.model().maxCost() == null && request.defaultCost() == null
                ? ModelPrices.NOT_ASKED
                : ModelPrices.of(swarm, new ModelList(swarm).select(request.model().names()));
        var budget = limits.with(prices);
        caller.listener().say(RequestBudget.describe(budget, prices));
        return budget;
    }

    /** The document, the row or the input file that an item stands for, or else its own text. */
    private FileVersion content(String item) {
        return Optional.ofNullable(items.data().get(items.documents() ? item : ItemSettings.TEXTS + item))
                .or(() -> Optional.ofNullable(files).map(inputs -> inputs.files().get(item)))
                .orElseGet(() -> FileVersion.of(item.getBytes(StandardCharsets.UTF_8)));
    }

    /** The SwarmTask without what only a swarm can give it: the names of its uploads, what it borrows, and the Secret of its token. */
    public ObjectNode preview() {
        var fields = request.fields(text, budget(null));
        request.model().names().forEach(name -> fields.withArrayProperty("languageModels").add(name));
        request.vote().warnOfModelsWithoutTurn(request.model().names(), request.hasFiles(), caller.listener());
        var _ = addWork(request.items(), fields, items, null, items.data().isEmpty() ? null : NOT_UPLOADED);
        if (files != null) {
            fields.withArrayProperty("inputs").addObject().put("upload", NOT_UPLOADED);
        }
        request.repositories().fields(repositories, null, null).writeTo(fields);
        var task = Tasks.manifest(request.draft(text), fields);
        request.allLabels().forEach((key, value) -> task.withObject("/metadata/labels").put(key, value));
        Tasks.addAnnotations(task, annotations(null));
        return task;
    }

    /** Uploads the files, and creates the task. */
    public Submitted submit(KubeTarget target, KubeApi api, String namespace) throws InterruptedException {
        return submit(target, api, namespace, null);
    }

    /** @param jobs follows the task from the moment of its creation; null: it is no job */
    public Submitted submit(KubeTarget target, KubeApi api, String namespace, @Nullable FollowedJobs jobs)
            throws InterruptedException {
        var listener = caller.listener();
        var running = new RunningTwins(api, listener);
        var tasks = new Tasks(api, namespace, request.allLabels(), Map.of(), running);
        var clusters = new Clusters(api, namespace);
        var original = request.from() == null ? null : tasks.get(request.from());
        var swarm = original != null && request.cluster() == null
                ? clusters.of(original)
                : clusters.choose(request.cluster());
        requireFlexTier(swarm);
        var budget = budget(swarm);
        var fields = request.fields(text, budget);
        var copied = original == null ? MissingNode.getInstance() : original.json().path("spec");
        var token = request.repositories().token(caller, repositories, copied);
        boolean hasRepositories = request.repositories().given()
                || copied.has("repositories") && files == null && !request.items().given();
        var parallelism = hasRepositories ? request.items().parallelism() : null;
        RepositoryRequest.checkParallelism(parallelism);
        if ((request.model().given() || request.items().combine() != null) && !ModelSetting.exists(swarm)) {
            Usage.require(!request.waits(), ModelSetting.missing(swarm));
            listener.say("swarm: the task waits, because " + ModelSetting.missing(swarm));
        }
        if (!request.model().names().isEmpty()) {
            new ModelList(swarm).select(request.model().names())
                    .forEach(name -> fields.withArrayProperty("languageModels").add(name));
        }
        if (request.model().given()) {
            request.vote()
                    .warnOfModelsWithoutTurn(
                            request.model().names().isEmpty()
                                    ? new ModelList(swarm).defaults()
                                    : request.model().names(),
                            request.hasFiles(), listener);
        }
        var listed = original != null && !request.items().given()
                ? request.items().ofCopy(api, new NamedTask(original.name(), original, swarm), files, listener)
                : items;
        var step = addWork(hasRepositories ? request.items().withoutParallelism() : request.items(), fields, listed,
                original, ItemRequest.upload(listed, api, swarm, listener));
        if (original != null) {
            dropReplaced(original.json().withObject("/spec"));
            dropMeasuredBudget(original);
        }
        if (files != null) {
            InputRequest.upload(files, fields, api, swarm, listener);
            boolean runsCommands = !request.model().given() || request.model().tools().contains("shell")
                    || request.vote().check() != null;
            request.inputs().borrow(files, fields, runsCommands && listed.names().isEmpty(), target, caller);
        }
        var sample = request.items().sample() == null
                ? null
                : new Sample(step.path("items").size(),
                        Objects.requireNonNullElse(request.items().sampleOf(), listed.names().size()));
        var stored = token.map(found -> RepositoryRequest.store(found, api, swarm, listener));
        var sources = request.repositories()
                .fields(repositories, stored.map(found -> found.secret().name()).orElse(null),
                        parallelism);
        sources.writeTo(original == null ? fields : original.json().withObject("/spec"));
        sources.addSchedule(fields);
        if (original != null) {
            claimUploads(original, fields.has("inputs"), api, swarm);
        }
        var annotations = annotations(original);
        annotations.putAll(jobs == null ? Map.of() : jobs.annotations());
        annotations.putAll(original == null ? Map.of() : EarlierVerdicts.forCopy(original));
        if (measuresDefault()) {
            annotations.put(MeasuredBudget.ANNOTATION, String.valueOf(budget.tokens()));
        }
        var annotating = tasks.annotating(annotations);
        Supplier<KubeObject> creation = () -> original == null
                ? annotating.submit(request.draft(text), fields)
                : annotating.copy(original, request.draft(text), fields.put("clusterRef", swarm.name()));
        Supplier<KubeObject> withToken = () -> stored.map(found -> found.createTask(creation)).orElseGet(creation);
        var task = jobs == null ? withToken.get() : jobs.create(api, withToken);
        RunContents.keepDigests(task, listed, () -> Services.memory(api, swarm), listener::warn);
        Spending.of(task, swarm).ifPresent(listener::say);
        return new Submitted(swarm, task, !running.found(), sample);
    }

    private static void claimUploads(KubeObject original, boolean hasOwnInputs, KubeApi api, KubeObject swarm)
            throws InterruptedException {
        var spec = original.json().withObject("/spec");
        var uploads = EarlierUploads.of(original, hasOwnInputs ? spec.deepCopy().without("inputs") : spec);
        if (!uploads.names().isEmpty()) {
            try (var memory = Services.memory(api, swarm)) {
                uploads.claimForCopy(memory);
            }
        }
    }

    private Map<String, String> annotations(@Nullable KubeObject original) {
        var annotations = new HashMap<>(request.annotations());
        annotations.putAll(request.items().annotations(original));
        return annotations;
    }

    /** Adds the items, the schema and the combining prompt, and returns the step that has the items. */
    private ObjectNode addWork(ItemRequest settings, ObjectNode fields, ItemList listed, @Nullable KubeObject original,
            @Nullable String itemData) {
        var copied = original == null ? MissingNode.getInstance() : original.json().path("spec");
        var step = listed.names().isEmpty() ? fields : onlySubtask(original == null ? fields : copied);
        settings.addTo(fields, step, listed, itemData);
        if (schema != null) {
            (original != null && original.text("spec.executor").equals("llm")
                    && !original.text("spec.task").isEmpty() ? fields : step).set("answer", schema);
        }
        settings.explodeOf(original).check(step.path("answer"));
        settings.addCombine(fields, step,
                request.model().given()
                        ? "llm"
                        : text.isEmpty() ? copied.path("executor").asText("shell") : "shell");
        return step;
    }

    private static ObjectNode onlySubtask(JsonNode task) {
        Usage.require(task.path("subtasks").size() == 1,
                "--from replaces the items of a task with one subtask; otherwise edit its manifest");
        return (ObjectNode) task.at("/subtasks/0");
    }

    /** A budget that was measured for the original's items does not fit other ones, so the copy gets the swarm's default. */
    private void dropMeasuredBudget(KubeObject original) {
        if ((request.items().given() || request.inputs().given()) && original.text("spec.budget.tokens")
                .equals(original.map("metadata.annotations").get(MeasuredBudget.ANNOTATION))) {
            original.json().withObject("/spec/budget").remove("tokens");
        }
    }

    private void dropReplaced(ObjectNode original) {
        if (request.inputs().given()) {
            original.remove(List.of("repositories", "pullRequest"));
        }
        if (request.repositories().given()) {
            // With other repositories, the copy is no run of the original's schedule.
            original.remove("schedule");
        }
        if (!request.model().names().isEmpty()) {
            original.remove("languageModels");
        }
        if (request.inputs().replacesBorrowed()) {
            original.remove("borrow");
        }
        if (request.items().given() && original.path("each") instanceof ObjectNode each) {
            each.remove(request.items().each() == null ? List.of("data", "pattern", "isolate") : List.of("data"));
        }
    }
}
