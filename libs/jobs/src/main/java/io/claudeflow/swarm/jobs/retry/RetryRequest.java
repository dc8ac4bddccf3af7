package io.claudeflow.swarm.jobs.retry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskPaths;
import io.claudeflow.swarm.client.task.Templates;
import io.claudeflow.swarm.client.yaml.ManifestReader;
import io.claudeflow.swarm.jobs.repository.PullRequests;
import io.claudeflow.swarm.jobs.submit.ModelRequest;
import io.claudeflow.swarm.jobs.submit.ScriptFile;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.TextDecoder;
import io.claudeflow.swarm.mesh.hivemind.Proof;
import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import io.claudeflow.swarm.taskjson.SpecScripts;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Asks to run the steps of a task again. A field without a description here is the option of {@code swarm task retry} with that name.
 *
 * @param items the names of items or subtasks that run again even if they have completed
 * @param file a corrected manifest, or the corrected text of the task's only script or prompt
 * @param yes whether the person agrees to the pull request of a distrusted patch
 */
public record RetryRequest(boolean all, List<String> items, Map<String, String> parameters, @Nullable Long tokens,
        @Nullable BigDecimal maxCost, @Nullable Integer turns, @Nullable String file, @Nullable String check,
        @Nullable Integer repairs, @Nullable String setup, @Nullable Boolean flex, boolean yes) {
    private static final int MAX_FILE_BYTES = 4 << 20;

    /** Throws Invalid. */
    public RetryRequest {
        ModelRequest.checkMaxCost(maxCost);
        items = List.copyOf(items);
        parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
    }

    /** Returns the retry that the swarm gets, and records the person's consent to a pull request. Blocks, and throws Invalid. */
    public TaskRetry prepare(KubeApi api, NamedTask task, Caller caller) {
        var retry = read(task, caller);
        confirmCost(api, task, caller.listener());
        if (yes) {
            consentToDelivery(api, task);
        }
        return retry;
    }

    /** Retries a task that is no part of a table, and tells the listener what runs again. It returns when the retry has begun. */
    public void send(KubeApi api, NamedTask task, Caller caller) throws InterruptedException {
        var retry = prepare(api, task, caller);
        var resource = task.resource();
        if (resource != null) {
            retry.send(api, resource);
            caller.listener().say("swarmtask/" + task.name() + " " + whatRunsAgain(resource, retry));
            return;
        }
        try (var hivemind = Services.hivemind(api, task.swarm())) {
            retry.send(hivemind, task);
        }
        caller.listener()
                .say(task.name() + " runs again" + (retry.manifest() == null
                        ? ""
                        : " with the scripts, prompts and budget of " + file
                                + "; its other fields stay as they were"));
    }

    /** A script cannot be asked, and has named the option on purpose. */
    private void confirmCost(KubeApi api, NamedTask task, Listener listener) {
        var resource = task.resource();
        if (all && resource != null && listener.canAsk()) {
            RerunCost.of(TablePart.all(api, resource))
                    .ofAll()
                    .ifPresent(cost -> Usage.require(
                            listener.confirm("--all pays for every answer again, which costs " + cost + ". Go on?"),
                            "nothing runs again; without --all, only the steps that have not completed do"));
        }
    }

    private void consentToDelivery(KubeApi api, NamedTask task) {
        var resource = task.resource();
        Templates.refuse(resource);
        if (resource == null || !PullRequests.awaitsConsent(resource)) {
            throw new SwarmException(ErrorCode.INVALID,
                    "--yes: " + task.name() + " has no distrusted patch that waits for its pull request");
        }
        Usage.require(!all && items.isEmpty() && file == null && check == null && setup == null,
                "--yes delivers the stored patch, so it does not go with --all, --item, --file, --check or --setup");
        api.annotate(TaskPaths.of(resource), Proof.CONSENT_ANNOTATION, resource.text("status.pullRequest.committedAt"));
    }

    private String whatRunsAgain(KubeObject task, TaskRetry retry) {
        if (Templates.hasRepositories(task)) {
            return all
                    ? "runs again for all repositories"
                    : "runs again for the repositories that have failed"
                            + (task.json().at("/spec/cancel").asBoolean()
                                    ? ", or that its cancellation has stopped"
                                    : "");
        }
        if (file == null && retry.corrections().keySet().equals(Set.of(TaskScripts.FLEX))) {
            return Boolean.TRUE.equals(flex) ? "runs again in the flex tier" : "runs again at the full price";
        }
        if (file != null || !retry.corrections().isEmpty()) {
            return "runs again with its corrections";
        }
        if (PullRequests.state(task).equals("Refused")) {
            return "checks the access to its repository again";
        }
        if (!all && !items.isEmpty()) {
            return "runs again for " + String.join(", ", items) + ", and for any step that has not completed";
        }
        if (!all && PullRequests.isUndelivered(task)) {
            return "delivers its stored patch again";
        }
        if (!all && task.json().at("/spec/cancel").asBoolean()) {
            return "goes on with the steps that have not completed";
        }
        return "runs again with its stored script and files. To correct the script, add -f FILE. To send changed files, use swarm task submit --from";
    }

    /** Reads the corrected file, and returns what the swarm gets. Throws Invalid. */
    private TaskRetry read(NamedTask task, Caller caller) {
        var corrections = new HashMap<String, String>();
        Optional.ofNullable(check).ifPresent(script -> corrections.put(TaskScripts.CHECK, script));
        Optional.ofNullable(setup).ifPresent(script -> corrections.put(TaskScripts.SETUP, script));
        Optional.ofNullable(flex).ifPresent(wanted -> corrections.put(TaskScripts.FLEX, wanted.toString()));
        var budget = JsonNodeFactory.instance.objectNode()
                .put("tokens", tokens)
                .put("turns", turns)
                .put("cost", maxCost)
                .removeNulls();
        ObjectNode manifest = null;
        if (file != null) {
            var text = TextDecoder.plain(TextDecoder.read(caller.read(file, MAX_FILE_BYTES)));
            if (ScriptFile.isManifest(text) || file.matches("(?i).*\\.ya?ml")) {
                manifest = spec(file, text, task.name());
                manifest.path("budget").forEachEntry(budget::putIfAbsent);
            } else {
                corrections.put(onlyScript(task), ScriptFile.script(file, text));
            }
        }
        return new TaskRetry(all, parameters, budget, corrections, manifest, repairs, items);
    }

    private static ObjectNode spec(String file, String text, String name) {
        var tasks = ManifestReader.parse(file, text)
                .stream()
                .filter(manifest -> manifest.kind().equals("SwarmTask"))
                .toList();
        return tasks.stream()
                .filter(manifest -> tasks.size() == 1 || manifest.name().equals(name))
                .map(manifest -> manifest.json().path("spec"))
                .filter(JsonNode::isObject)
                .map(ObjectNode.class::cast)
                .findFirst()
                .orElseThrow(() -> new SwarmException(ErrorCode.INVALID,
                        file + " has no SwarmTask " + name + " with a spec"));
    }

    private static String onlyScript(NamedTask task) {
        var keys = task.resource() == null
                ? List.of(TaskScripts.TASK)
                : SpecScripts.of(task.resource().json().path("spec"))
                        .keySet()
                        .stream()
                        .filter(key -> key.equals(TaskScripts.TASK) || key.startsWith(TaskScripts.SUBTASK))
                        .toList();
        Usage.require(keys.size() == 1, task.name() + " has several scripts, so -f needs its corrected manifest");
        return keys.getFirst();
    }
}
