package io.claudeflow.swarm.jobs.retry;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.service.HivemindClient;
import io.claudeflow.swarm.client.task.Duplicates;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.TaskDraft;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.client.task.TaskPaths;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.client.task.Templates;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import io.claudeflow.swarm.taskjson.SpecScripts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A retry of a task that has ended.
 *
 * @param budget the limits that change
 * @param corrections see {@link TaskScripts}
 * @param manifest the corrected spec; null: the task's own
 * @param repairs how often the candidates may repair their patches; null: the default
 * @param items the names of items or subtasks that run again even if they have completed
 */
public record TaskRetry(boolean all, Map<String, String> parameters, ObjectNode budget, Map<String, String> corrections,
        @Nullable ObjectNode manifest, @Nullable Integer repairs, List<String> items) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final int MAX_POLLS = 300;
    /** The command may have added these fields to a manifest. */
    private static final List<String> ADDED = List.of("inputs", "borrow", "clusterRef", "flex");

    /** Retries a task that is no SwarmTask. */
    public void send(HivemindClient hivemind, NamedTask task) throws InterruptedException {
        var status = hivemind.get(task.path());
        Usage.require(status.has("finishedAt"), task.name() + " has not ended");
        var body = JsonNodeFactory.instance.objectNode().put("all", all);
        parameters.forEach(body.putObject("parameters")::put);
        items.forEach(item -> body.withArrayProperty("items").add(item));
        if (manifest != null) {
            // The task loses those that the manifest no longer has.
            body.putObject("corrections")
                    .put(TaskScripts.SETUP, "")
                    .put(TaskScripts.ON_EXIT, "")
                    .put(TaskScripts.CHECK, status.has("vote") ? "" : null)
                    .removeNulls();
        }
        (manifest == null ? corrections : SpecScripts.of(SpecScripts.corrected(manifest, corrections)))
                .forEach((key, script) -> body.withObjectProperty("corrections").put(key, script));
        if (repairs != null) {
            body.withObjectProperty("corrections").put(TaskScripts.REPAIRS, repairs.toString());
        }
        if (!budget.isEmpty()) {
            body.set("budget", budget);
        }
        var _ = hivemind.post(task.path() + "/retry", body);
    }

    /** Retries a SwarmTask, and waits until its status says that it has begun. Throws Invalid if it is refused. */
    public void send(KubeApi api, KubeObject task) throws InterruptedException {
        Templates.refuseEndless(task);
        if (manifest != null || !corrections.isEmpty() || !items.isEmpty()) {
            Templates.refuse(task);
        }
        var growing = task.json().at("/spec/consensus/growingBudget");
        Usage.require(
                !growing.isNumber() || Stream.of("cost", "tokens")
                        .noneMatch(limit -> budget.path(limit).asDouble() == growing.asDouble()),
                growing + " is the job's default budget, which grows with its parts; for a fixed limit, name another amount");
        var ended = awaitCancellation(api, task);
        Usage.require(TaskEnd.of(ended).isPresent(), "swarmtask/" + task.name()
                + (isCancelled(ended) ? " is still being cancelled; retry it when it has ended" : " has not ended"));
        var tasks = new Tasks(api, task.namespace());
        var copy = manifest == null && corrections.isEmpty() ? null : tasks.create(correctedCopy(task));
        boolean pending = false;
        try {
            rerun(api, ended, copy == null ? null : copy.name());
        } catch (SwarmException e) {
            pending = e.code().equals(ErrorCode.INDETERMINATE);
            throw e;
        } finally {
            if (copy != null && !pending) {
                tasks.delete(copy);
                forget(api, task, "from");
            }
            if (!items.isEmpty() && !pending) {
                forget(api, task, "items");
            }
        }
    }

    private static boolean isCancelled(KubeObject task) {
        return task.json().at("/spec/cancel").asBoolean();
    }

    /** The command that cancels a task returns before its steps have stopped. */
    private static KubeObject awaitCancellation(KubeApi api, KubeObject task) throws InterruptedException {
        var now = task;
        for (int polls = 0; polls < MAX_POLLS && isCancelled(now) && TaskEnd.of(now).isEmpty(); polls++) {
            Thread.sleep(POLL_INTERVAL);
            now = new KubeObject(api.get(TaskPaths.of(task)));
        }
        return now;
    }

    /** Returns a suspended copy of the task with the corrections. Creating it proves that the person may create such a task. */
    private ObjectNode correctedCopy(KubeObject task) {
        var stored = Tasks.correctedSpec(task);
        var spec = SpecScripts.corrected(manifest == null ? stored : manifest, corrections)
                .remove(List.of("rerun", "cancel"))
                .put("suspend", true);
        ADDED.stream().filter(stored::has).forEach(field -> spec.putIfAbsent(field, stored.get(field)));
        var copy = JsonNodeFactory.instance.objectNode()
                .put("apiVersion", "swarm.claudeflow.io/v1alpha1")
                .put("kind", "SwarmTask");
        copy.putObject("metadata").put("generateName", TaskDraft.prefixOf(task.name()) + "corrected-");
        return copy.set("spec", spec);
    }

    /** Removes a field of {@code spec.rerun}, which a later retry with kubectl would inherit. */
    private static void forget(KubeApi api, KubeObject task, String field) {
        var path = TaskPaths.of(task);
        if (api.get(path).at("/spec/rerun").has(field)) {
            var patch = JsonNodeFactory.instance.objectNode();
            patch.withObject("/spec/rerun").putNull(field);
            api.patch(path, patch);
        }
    }

    private void rerun(KubeApi api, KubeObject task, @Nullable String copy) throws InterruptedException {
        var path = TaskPaths.of(task);
        int number = task.number("status.rerun", 0) + 1;
        var patch = JsonNodeFactory.instance.objectNode();
        var rerun = patch.putObject("spec")
                .putObject("rerun")
                .put("number", number)
                .put("all", all)
                .put("from", copy)
                .put("repairs", repairs)
                .putNull("items");
        items.stream()
                .map(Duplicates.of(task)::item)
                .distinct()
                .forEach(item -> rerun.withArrayProperty("items").add(item));
        parameters.forEach(rerun.putObject("parameters")::put);
        if (!budget.isEmpty()) {
            patch.withObjectProperty("spec").set("budget", budget);
        }
        if (isCancelled(task)) {
            // The API server does not let cancel become false, but the field may go. A suspension has ended with the cancellation.
            patch.withObjectProperty("spec").putNull("cancel").putNull("suspend");
        }
        var now = api.patch(path, patch);
        for (int polls = 0; now.number("status.rerun", 0) < number; polls++) {
            if (polls == MAX_POLLS) {
                throw new SwarmException(ErrorCode.INDETERMINATE,
                        "the swarm has not answered yet; swarmtask/" + task.name() + " runs again when it does"
                                + (copy == null ? "" : ", and then you can delete swarmtask/" + copy)
                                + ". See: swarm status");
            }
            Thread.sleep(POLL_INTERVAL);
            now = new KubeObject(api.get(path));
        }
        var refusal = now.condition("Accepted").filter(accepted -> accepted.reason().equals("ChangeRefused"));
        if (refusal.isPresent()) {
            throw new SwarmException(ErrorCode.INVALID,
                    refusal.get()
                            .message()
                            .replaceFirst(".*?spec\\.rerun: ", "swarmtask/" + task.name() + " does not run again: "));
        }
    }
}
