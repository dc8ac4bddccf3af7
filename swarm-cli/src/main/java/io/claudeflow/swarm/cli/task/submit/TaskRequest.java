package io.claudeflow.swarm.cli.task.submit;

import static io.claudeflow.swarm.client.caller.Usage.require;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.cli.task.input.InputOptions;
import io.claudeflow.swarm.cli.task.repository.RepositoryOptions;
import io.claudeflow.swarm.cli.task.table.ItemOptions;
import io.claudeflow.swarm.client.task.TaskDraft;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Describes a new task. The options of {@code swarm task submit} fill these fields, and the two jobs and the MCP server set them directly.
 * A {@link Submission} turns it into a SwarmTask. One thread uses it.
 */
public final class TaskRequest {
    static final String SCRIPT_OR_PROMPT = "give either a script or a command, or --prompt with its --tool options";

    /** Null: the task is a prompt, or a copy that keeps its script. */
    public @Nullable String script;
    /** The beginning of a generated name. */
    public String namePrefix = "prompt-";
    /** Whether the command itself sets the default budget, and prints it. Otherwise it does so only for a prompt with items, and the swarm for other prompts. */
    public boolean alwaysBudgeted;
    /** In dollars. It replaces the default in tokens if the prices of all models are known. Null: the default is always in tokens. */
    public @Nullable BigDecimal defaultCost;
    public Map<String, String> annotations = Map.of();
    /** The value of the {@link JobLabel}. Null: the task is no job, and does not expire. */
    private @Nullable String job;

    @Mixin
    public PromptOptions model = new PromptOptions();

    @Option(names = "--from", paramLabel = "TASK", description = "Copy this SwarmTask, or run this schedule now. A script and other options replace its own, and --param single parameters.")
    public @Nullable String from;

    @Option(names = "--label", paramLabel = "KEY=VALUE", description = "A label of the task; may be repeated.")
    public Map<String, String> labels = Map.of();

    @Option(names = "--on-exit", paramLabel = "SCRIPT", description = "Runs once after any end, with $SWARM_PHASE and $SWARM_MESSAGE.")
    public @Nullable String onExit;

    @Mixin
    public CandidateOptions vote = new CandidateOptions();

    @Option(names = "--setup", paramLabel = "SCRIPT", description = "Installs dependencies in each copy of the inputs, instead of borrowing them. Later commands get the variables that it exports.")
    public @Nullable String setup;

    @Mixin
    public InputOptions inputs = new InputOptions();

    @Mixin
    public ItemOptions items = new ItemOptions();

    @Mixin
    public RepositoryOptions repositories = new RepositoryOptions();

    @Option(names = "--sandbox", negatable = true, description = "Keep commands from your files, the network, the agent's token and other tasks. Default: a model's shell, its checks, and scripts that get its files.")
    public @Nullable Boolean sandbox;

    /** The description of {@code --network}, which {@code swarm fix} has too. */
    public static final String NETWORK_HELP = "Give the sandbox the network, for tests that need a database or a registry. By default only --setup has it, and a check that seems to need it stops the task; --no-network goes on.";
    @Option(names = "--network", negatable = true, description = NETWORK_HELP)
    public @Nullable Boolean network;

    @Option(names = "--execution", paramLabel = "agent|job", description = "Whether it runs on an agent or as a Job. Default: as the SwarmCluster says.")
    public @Nullable String execution;
    @Option(names = "--name", paramLabel = "NAME", description = "Name of the task. Default: derived from the name of the file or command.")
    public @Nullable String name;
    @Option(names = "--cluster", paramLabel = "NAME", description = "The SwarmCluster that runs the task. May be omitted if the namespace has only one.")
    public @Nullable String cluster;
    @Option(names = "--type", paramLabel = "TYPE", description = "The agent type that the task requires.")
    public @Nullable String type;
    @Option(names = "--capability", paramLabel = "WORD", description = "A capability that the agent must have; may be repeated.")
    public List<String> capabilities = List.of();
    @Option(names = "--specialization", paramLabel = "SUBJECT", description = "Prefer an agent with this specialization; may be repeated.")
    public List<String> specialization = List.of();
    @Option(names = "--param", paramLabel = "KEY=VALUE", description = "A parameter, passed to the script as SWARM_PARAM_<KEY>; may be repeated.")
    public Map<String, String> parameters = Map.of();
    @Option(names = "--artifact", paramLabel = "PATH", description = "A file or folder that the task produces in its working directory, for 'swarm task download'; may be repeated.")
    public List<String> artifacts = List.of();

    @Option(names = "--timeout", paramLabel = "TIME", description = "How long an attempt may run, for example 10m. Default: no limit.")
    public @Nullable String timeout;
    @Option(names = "--priority", paramLabel = "PRIORITY", description = "The priority: 0 to 100, or low, medium, high or critical. Default: 50.")
    public @Nullable String priority;
    @Option(names = "--retries", paramLabel = "N", defaultValue = "-1", description = "Maximum number of retries. Default: 3.")
    public int retries = -1;
    @Option(names = {"-w", "--wait"}, description = "Wait until the task has ended.")
    public boolean wait;

    /**
     * A prompt whose caller waits for it, which expires, and which has a budget even if {@code tokens} is null.
     *
     * @param job the value of the {@link JobLabel}
     */
    public static TaskRequest ofJob(String job, String prompt, @Nullable Long tokens) {
        var request = new TaskRequest();
        request.job = job;
        request.namePrefix = job + "-";
        request.model.prompt = prompt;
        request.model.tokens = tokens;
        request.alwaysBudgeted = true;
        request.wait = true;
        return request;
    }

    /** The {@link #labels}, and that of a job. */
    Map<String, String> allLabels() {
        var all = new HashMap<>(labels);
        if (job != null) {
            all.put(JobLabel.NAME, job);
        }
        return all;
    }

    /** Whether the caller waits for the task's end. A sample and a table imply that. */
    boolean waits() {
        return wait || items.sample != null || items.output != null;
    }

    boolean hasFiles() {
        return inputs.given() || repositories.given();
    }

    /** Throws Invalid for fields that do not go together. */
    void check() {
        repositories.check(from != null, inputs.given() || items.given(), model.tokens != null || model.maxCost != null,
                wait);
        items.check(from != null, inputs.given());
        require(from == null && !items.given() || !vote.given(),
                "--from, --each, --item and --rows go with neither --candidates nor --check nor --in-turn");
        require(model.given() || model.tools.isEmpty(), SCRIPT_OR_PROMPT);
        require(model.given() || script != null || from != null,
                "name a script file (swarm task submit count.sh), or a command after -- (swarm task submit -- wc -w README.md)");
        require(!alwaysBudgeted || model.tokens == null || model.tokens > 0, "--tokens needs a number of at least 1");
        MaxCost.check(model.maxCost);
        vote.validate(model, hasFiles(), from != null, sandbox != null);
    }

    /** @param text the script or the prompt */
    TaskDraft draft(String text) {
        return new TaskDraft(name, namePrefix, text, cluster, type, capabilities, parameters, timeout, priority,
                retries, model.given() ? model.tools : null);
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
            // It comes last, as in release 0.5.0, because a running task is recognised by a hash of its spec's text.
            fields.withObjectProperty("budget").put("tokens", budget.tokens()).put("cost", budget.cost()).removeNulls();
        }
        return fields;
    }
}
