package io.claudeflow.swarm.client.task;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.client.kube.Applier;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.kube.KubeRefusal;
import io.claudeflow.swarm.client.kube.PagedList;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.DeliveryNames;
import io.claudeflow.swarm.mesh.hivemind.PersonName;
import io.claudeflow.swarm.taskjson.SpecScripts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Creates, changes and deletes SwarmTasks of one namespace.
 *
 * @param labels for the tasks that it creates
 * @param twins null: it creates a task even if an equal one runs
 */
public record Tasks(KubeApi api, String namespace, Map<String, String> labels, Map<String, String> annotations,
        @Nullable RunningTwins twins) {
    private static final String LABEL_EVENT = "swarm.claudeflow.io/label-event";

    public Tasks(KubeApi api, String namespace) {
        this(api, namespace, Map.of(), Map.of(), null);
    }

    /** Returns a client that gives these annotations to a task that it creates, or to the running one that takes its place. An empty value removes one. */
    public Tasks annotating(Map<String, String> added) {
        return new Tasks(api, namespace, labels, added, twins);
    }

    /** Returns a client that also gives this label to a task that it creates. */
    public Tasks labelling(String name, String value) {
        var all = new HashMap<>(labels);
        all.put(name, value);
        return new Tasks(api, namespace, all, annotations, twins);
    }

    /** Creates the task; a null among the further fields removes that of the draft. Fails if it would wait for ever: there is no cluster, several to choose from, or none of that name. */
    public KubeObject submit(TaskDraft draft, ObjectNode moreFields) {
        new Clusters(api, namespace).choose(draft.cluster());
        return create(manifest(draft, moreFields));
    }

    /** The SwarmTask that {@link #submit} creates. */
    public static ObjectNode manifest(TaskDraft draft, ObjectNode moreFields) {
        var task = json(draft);
        task.withObjectProperty("spec").setAll(moreFields);
        task.withObjectProperty("spec").removeNulls();
        return task;
    }

    /** Creates a task with the spec of an earlier one, or a run of a schedule. What the draft and the fields say replaces that. */
    public KubeObject copy(KubeObject original, TaskDraft draft, ObjectNode moreFields) {
        var task = json(draft);
        if (Templates.watchesIssues(original) && !moreFields.has("schedule")) {
            throw new SwarmException(ErrorCode.INVALID,
                    original.name() + " watches issues, and cannot be run by hand; set the label "
                            + original.text("spec.repositories.issueLabel") + " on an issue, or copy the task of one");
        }
        var spec = reusableSpec(original);
        if (original.map("metadata.labels").containsKey(JobLabel.NAME)) {
            // The copy is no job, so it stays until somebody deletes it.
            spec.remove("ttlSecondsAfterFinished");
        }
        if (spec.path("pullRequest").has("number")) {
            followBranch(spec);
        } else if (spec.path("pullRequest") instanceof ObjectNode pullRequest) {
            // The copy does the work anew, so it must not replace the commits on the branch of the original.
            pullRequest.remove("branch");
        }
        replaceWork(spec, draft);
        // With this annotation, the copy's pull request closes a labelled issue only if its patch is proven.
        Optional.ofNullable(original.map("metadata.annotations").get(LABEL_EVENT))
                .ifPresent(event -> task.withObject("/metadata/annotations").put(LABEL_EVENT, event));
        if (!moreFields.has("inputs")) {
            Duplicates.of(original)
                    .annotations()
                    .forEach((key, value) -> task.withObject("/metadata/annotations").put(key, value));
        }
        // Labels with a prefix belong to programs.
        original.map("metadata.labels")
                .entrySet()
                .stream()
                .filter(label -> !label.getKey().contains("/"))
                .forEach(label -> task.withObject("/metadata/labels").put(label.getKey(), label.getValue()));
        var changes = task.withObjectProperty("spec").remove(List.of("task", "executor"));
        changes.removeIf(value -> value.isArray() && value.isEmpty());
        changes.setAll(moreFields.removeNulls());
        changes.forEachEntry((field, value) -> {
            if (value instanceof ObjectNode parts) {
                spec.withObjectProperty(field).setAll(parts);
            } else {
                spec.set(field, value);
            }
        });
        if (original.json().path("spec").has("schedule")) {
            task.withObjectProperty("metadata")
                    .putArray("ownerReferences")
                    .addObject()
                    .put("apiVersion", original.text("apiVersion"))
                    .put("kind", "SwarmTask")
                    .put("name", original.name())
                    .put("uid", original.uid())
                    .put("controller", true);
            if (spec.path("pullRequest") instanceof ObjectNode pullRequest) {
                // It updates the schedule's pull request, as any other of its runs would.
                pullRequest.put("branch",
                        Optional.ofNullable(original.json().at("/spec/pullRequest/branch").textValue())
                                .orElseGet(() -> DeliveryNames.defaultBranch(original.name(),
                                        original.json().at("/status/ledgerUid").asText(original.uid()))));
                task.withObject("/metadata/annotations").put(DeliveryNames.RECURRING, "true");
            }
        }
        return create(task.set("spec", spec));
    }

    /** Makes a spec with {@code pullRequest.number} begin with the commit that is the last one of its branch when its work starts. */
    public static void followBranch(ObjectNode spec) {
        if (spec.at("/inputs/0/git") instanceof ObjectNode git) {
            git.put("ref", "refs/heads/" + spec.at("/pullRequest/branch").asText());
        }
    }

    private static void replaceWork(ObjectNode spec, TaskDraft draft) {
        var subtasks = spec.path("subtasks");
        // The own prompt of such a task is its --combine, and the new script is for its items.
        boolean combines = subtasks.at("/0/name").asText().equals("each") && subtasks.at("/0/optional").asBoolean();
        if (!draft.script().isEmpty() && subtasks.size() > (spec.has("task") && !combines ? 0 : 1)) {
            throw new SwarmException(ErrorCode.INVALID,
                    "--from replaces the script of a task that has only one; otherwise edit its manifest");
        }
        var step = subtasks.path(0) instanceof ObjectNode only ? only : spec;
        if (!draft.script().isEmpty()) {
            step.put("task", draft.script()).put("executor", draft.tools() == null ? "shell" : "llm");
        }
    }

    /** The spec as the task has last run, without what concerns only that one task. */
    public static ObjectNode reusableSpec(KubeObject task) {
        var spec = correctedSpec(task);
        task.map("spec.rerun.parameters").forEach(spec.withObjectProperty("parameters")::put);
        return spec.remove(List.of("schedule", "rerun", "suspend", "cancel"));
    }

    /** A copy of its spec with the scripts that retries have corrected. */
    public static ObjectNode correctedSpec(KubeObject task) {
        return SpecScripts.corrected(task.json().path("spec"), task.map("status.corrections"));
    }

    public KubeObject create(ObjectNode task) {
        addAnnotations(task, annotations);
        task.withObject("/metadata/annotations").put(PersonName.ANNOTATION, api.person());
        var running = twins == null ? Optional.<KubeObject>empty() : twins.of(task, namespace);
        if (running.isPresent()) {
            return annotate(running.get());
        }
        labels.forEach((name, value) -> task.withObject("/metadata/labels").put(name, value));
        var query = KubeApi.query(Map.of("fieldManager", Applier.FIELD_MANAGER, "fieldValidation", "Strict"));
        try {
            var created = new KubeObject(api.send("POST", TaskPaths.all(namespace) + query, null, task));
            new TokenSecrets(api, namespace).share(created);
            return created;
        } catch (SwarmException e) {
            var name = new KubeObject(task).name();
            throw e.code().equals(KubeRefusal.CONFLICT) && !name.isEmpty()
                    ? new SwarmException(e.code(),
                            "swarmtask/" + name
                                    + " already exists. Choose another name, leave out --name to get a generated one, or first remove it with 'swarm task delete "
                                    + name + "'.",
                            e)
                    : e;
        }
    }

    /** Gives a manifest those of the annotations that are not empty. */
    public static void addAnnotations(ObjectNode task, Map<String, String> annotations) {
        annotations.forEach((key, value) -> {
            if (!value.isEmpty()) {
                task.withObject("/metadata/annotations").put(key, value);
            }
        });
    }

    /** Gives a task that exists the annotations of this object. */
    public KubeObject annotate(KubeObject task) {
        var present = task.map("metadata.annotations");
        if (annotations.entrySet()
                .stream()
                .allMatch(one -> one.getValue().equals(present.getOrDefault(one.getKey(), "")))) {
            return task;
        }
        var patch = JsonNodeFactory.instance.objectNode();
        annotations.forEach(
                (key, value) -> patch.withObject("/metadata/annotations").put(key, value.isEmpty() ? null : value));
        return api.patch(TaskPaths.one(namespace, task.name()), patch);
    }

    /** Throws NotFound. */
    public KubeObject get(String name) {
        return find(name).orElseThrow(() -> new SwarmException(ErrorCode.NOT_FOUND,
                "there is no SwarmTask " + name
                        + ". This applies only to SwarmTasks, and not to tasks from Python, HTTP or agents, which are removed an hour after their end; see: swarm task list"));
    }

    public void suspend(KubeObject task, boolean suspended) {
        var patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("spec").put("suspend", suspended);
        api.patch(TaskPaths.one(namespace, task.name()), patch);
    }

    /** Deletes the task, unless it is gone already. */
    public void delete(KubeObject task) {
        api.delete(TaskPaths.one(namespace, task.name()), task.uid());
    }

    private static ObjectNode json(TaskDraft draft) {
        var task = JsonNodeFactory.instance.objectNode();
        task.put("apiVersion", "swarm.claudeflow.io/v1alpha1").put("kind", "SwarmTask");
        if (draft.name() == null) {
            task.putObject("metadata").put("generateName", draft.prefix());
        } else {
            task.putObject("metadata").put("name", draft.name());
        }
        var spec = task.putObject("spec");
        spec.put("task", draft.script());
        if (draft.tools() != null) {
            spec.put("executor", "llm");
            draft.tools().forEach(spec.putArray("tools")::add);
        }
        spec.put("clusterRef", draft.cluster()).put("agentType", draft.agentType()).put("timeout", draft.timeout());
        var priority = draft.priority();
        if (priority != null && priority.matches("[0-9]{1,9}")) {
            spec.put("priority", Integer.parseInt(priority));
        } else {
            spec.put("priority", priority);
        }
        if (draft.retries() >= 0) {
            spec.putObject("retries").put("limit", draft.retries());
        }
        if (!draft.capabilities().isEmpty()) {
            draft.capabilities().forEach(spec.putArray("requiredCapabilities")::add);
        }
        if (!draft.parameters().isEmpty()) {
            draft.parameters().forEach(spec.putObject("parameters")::put);
        }
        spec.removeNulls();
        return task;
    }

    /** The SwarmTask with that name or UID; empty if there is none. */
    public Optional<KubeObject> find(String name) {
        return named(name).or(() -> !name.matches("[0-9a-f-]{36}")
                ? Optional.empty()
                : KubeObject.itemsOf(new PagedList(api, TaskPaths.all(namespace), Map.of()).outlines())
                        .stream()
                        .filter(task -> name.equals(task.uid()) || name.equals(task.ledgerUid()))
                        .findFirst()
                        .flatMap(task -> named(task.name())));
    }

    private Optional<KubeObject> named(String name) {
        // The names of other tasks may have characters that a selector cannot hold.
        if (!name.matches("[a-z0-9.-]+")) {
            return Optional.empty();
        }
        return api.list(TaskPaths.all(namespace) + KubeApi.query(Map.of("fieldSelector", "metadata.name=" + name)))
                .stream()
                .findFirst();
    }

    /** Cancels a task, or the whole table of which it is a part. Returns false if that has already ended. */
    public boolean cancel(String name) {
        var task = get(name);
        var part = TablePart.of(task);
        if (part.isEmpty()) {
            return cancel(task);
        }
        var parts = TablePart.all(api, task);
        if (parts.size() == part.get().count() && parts.stream().allMatch(one -> TaskEnd.of(one).isPresent())) {
            return false;
        }
        TablePart.markCancelled(api, task, true);
        parts.forEach(this::cancel);
        return true;
    }

    private boolean cancel(KubeObject task) {
        if (TaskEnd.of(task).isPresent()) {
            return false;
        }
        var patch = JsonNodeFactory.instance.objectNode();
        // A retry of an interrupted job has to run.
        Interrupted.lift(task, patch);
        patch.withObjectProperty("spec").put("cancel", true);
        api.patch(TaskPaths.one(namespace, task.name()), patch);
        return true;
    }
}
