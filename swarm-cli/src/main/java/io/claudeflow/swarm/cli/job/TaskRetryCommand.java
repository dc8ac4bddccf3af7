package io.claudeflow.swarm.cli.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.result.TaskOutput;
import io.claudeflow.swarm.cli.task.submit.MaxCost;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.FollowedJobs;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskPaths;
import io.claudeflow.swarm.client.task.Templates;
import io.claudeflow.swarm.client.yaml.ManifestReader;
import io.claudeflow.swarm.jobs.repository.PullRequests;
import io.claudeflow.swarm.jobs.retry.TaskRetry;
import io.claudeflow.swarm.jobs.run.JobSwarm;
import io.claudeflow.swarm.jobs.submit.ModelRequest;
import io.claudeflow.swarm.jobs.submit.ScriptFile;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.TextDecoder;
import io.claudeflow.swarm.mesh.hivemind.Proof;
import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import io.claudeflow.swarm.taskjson.SpecScripts;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm task retry}. */
@Command(name = "retry", description = {
    "Run the steps of a task again that have failed, did not run, or have lost their data. The others keep their results.",
    "It repeats only the repositories that have failed, and only the delivery of a patch whose pull request has failed.",
    "With --wait it prints and exits as 'swarm task submit --wait' does."})
public final class TaskRetryCommand implements Callable<Integer> {
    private static final int MAX_FILE_BYTES = 4 << 20;

    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Parameters(paramLabel = "TASK", description = "Its name or its UID.")
    private String name = "";

    @Option(names = "--all", description = "Also rerun the steps that have completed, and replace the results that --reuse has kept.")
    private boolean all;

    @Option(names = "--item", paramLabel = "ITEM", description = "Also rerun this item, this subtask, or SUBTASK/ITEM, and what depends on it. The new result replaces the one that --reuse has kept; may be repeated.")
    private List<String> items = List.of();

    @Option(names = "--param", paramLabel = "KEY=VALUE", description = "A new parameter value, passed to the script as SWARM_PARAM_<KEY>; may be repeated.")
    private Map<String, String> parameters = Map.of();

    @Option(names = "--tokens", paramLabel = "N", description = "A new budget.tokens. What the task has spent so far counts towards it.")
    private @Nullable Long tokens;

    @Option(names = "--max-cost", paramLabel = "DOLLARS", converter = MaxCost.class, description = "A new budget.cost. What the task has cost so far counts towards it.")
    private @Nullable BigDecimal maxCost;

    @Option(names = "--turns", paramLabel = "N", description = "A new budget.turns.")
    private @Nullable Integer turns;

    @Option(names = {"-f",
        "--file"}, paramLabel = "FILE", description = "The task's manifest with corrected scripts or prompts, or the corrected text of its only script or prompt.")
    private @Nullable String file;
    @Option(names = "--check", paramLabel = "SCRIPT", description = "A corrected check. The stored patches are checked again.")
    private @Nullable String check;
    @Option(names = "--repairs", paramLabel = "N", description = "How often the models may repair patches that fail. Default: 0 if stored patches are checked again, else as in the task.")
    private @Nullable Integer repairs;

    @Option(names = "--setup", paramLabel = "SCRIPT", description = "A corrected set-up.")
    private @Nullable String setup;
    @Option(names = "--yes", description = "Deliver the task's pull request although the swarm distrusts its patch. Read the patch first.")
    private boolean yes;
    @Option(names = {"-w", "--wait"}, description = "Wait until the task has ended.")
    private boolean wait;

    @Option(names = "--output", paramLabel = "FILE", description = "Wait, and write the table of the items to this .csv, .xlsx or .jsonl file.")
    private @Nullable Path output;

    public TaskRetryCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        ModelRequest.checkMaxCost(maxCost);
        var table = output == null
                ? null
                : new TableFile(context.resolve(output), true, item -> all || items.contains(item));
        try (var api = where.api(context)) {
            var task = where.named(api, name);
            var retry = retry(task);
            if (yes) {
                consentToDelivery(api, task);
            }
            if (task.resource() != null && TablePart.of(task.resource()).isPresent()) {
                try (var jobs = FollowedJobs.withoutRepetition(context.terminal())) {
                    jobs.hint(part -> new WaitCommand(context).with("--output", output).of(part)
                            + api.selection(part.namespace()));
                    return TableRetry.run(context,
                            new JobSwarm(where.selection().target(context), api, task.swarm(), jobs),
                            task.resource(), retry,
                            table == null && wait ? new TableFile(Path.of(TableFile.STANDARD_OUTPUT)) : table);
                }
            }
            if (task.resource() == null) {
                try (var hivemind = Services.hivemind(api, task.swarm())) {
                    retry.send(hivemind, task);
                }
                context.terminal()
                        .say(name + " runs again"
                                + (retry.manifest() == null
                                        ? ""
                                        : " with the scripts, prompts and budget of " + file
                                                + "; its other fields stay as they were"));
            } else {
                retry.send(api, task.resource());
                context.terminal().say("swarmtask/" + task.name() + " " + whatRunsAgain(task.resource(), retry));
            }
            return wait || table != null
                    ? new TaskOutput(api, context.terminal(), null, table).await(task, null)
                    : ExitCode.OK;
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
        var patch = JsonNodeFactory.instance.objectNode();
        patch.withObject("/metadata/annotations")
                .put(Proof.CONSENT_ANNOTATION, resource.text("status.pullRequest.committedAt"));
        api.patch(TaskPaths.one(resource.namespace(), resource.name()), patch);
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

    private TaskRetry retry(NamedTask task) {
        var corrections = new HashMap<String, String>();
        Optional.ofNullable(check).ifPresent(script -> corrections.put(TaskScripts.CHECK, script));
        Optional.ofNullable(setup).ifPresent(script -> corrections.put(TaskScripts.SETUP, script));
        var budget = JsonNodeFactory.instance.objectNode()
                .put("tokens", tokens)
                .put("turns", turns)
                .put("cost", maxCost)
                .removeNulls();
        ObjectNode manifest = null;
        if (file != null) {
            var text = TextDecoder.plain(TextDecoder.read(context.read(file, MAX_FILE_BYTES)));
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
