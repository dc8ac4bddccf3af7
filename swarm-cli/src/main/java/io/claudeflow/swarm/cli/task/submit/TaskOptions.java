package io.claudeflow.swarm.cli.task.submit;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.input.InputOptions;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.jobs.submit.TaskRequest;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code swarm task submit} that describe the task. */
final class TaskOptions {
    @Mixin
    private PromptOptions prompt = new PromptOptions();
    @Mixin
    private PatchOptions patch = new PatchOptions();
    @Mixin
    private InputOptions inputs = new InputOptions();
    @Mixin
    private ItemOptions items = new ItemOptions();
    @Mixin
    private TableOptions table = new TableOptions();
    @Mixin
    private RepositoryOptions repositories = new RepositoryOptions();

    private List<String> names = List.of();
    @Mixin
    private ModelNameOption models = new ModelNameOption(all -> names = all);
    @Option(names = "--tool", paramLabel = "NAME", description = "A tool that the model may use, such as shell, files or memory; may be repeated.")
    private List<String> tools = List.of();
    @Option(names = "--approve", paramLabel = "TOOL", description = "Each call of this tool waits for 'swarm task approve'; may be repeated.")
    private List<String> approve = List.of();
    @Option(names = "--check", paramLabel = "SCRIPT", description = "Has to succeed for a candidate to count. It gets $ANSWER, and a copy of the inputs with that candidate's changes.")
    private @Nullable String check;
    @Option(names = "--no-baseline", description = "Run the check only on the candidates' patches, for a check with side effects. No patch is then proven.")
    private boolean noBaseline;

    @Option(names = "--from", paramLabel = "TASK", description = "Copy this SwarmTask, or run this schedule now. A script and other options replace its own, and --param single parameters.")
    private @Nullable String from;
    @Option(names = "--label", paramLabel = "KEY=VALUE", description = "A label of the task; may be repeated.")
    private Map<String, String> labels = Map.of();
    @Option(names = "--on-exit", paramLabel = "SCRIPT", description = "Runs once after any end, with $SWARM_PHASE and $SWARM_MESSAGE.")
    private @Nullable String onExit;
    @Option(names = "--name", paramLabel = "NAME", description = "Name of the task. Default: derived from the name of the file or command.")
    private @Nullable String name;
    @Option(names = "--type", paramLabel = "TYPE", description = "The agent type that the task requires.")
    private @Nullable String type;
    @Option(names = "--capability", paramLabel = "WORD", description = "A capability that the agent must have; may be repeated.")
    private List<String> capabilities = List.of();
    @Option(names = "--specialization", paramLabel = "SUBJECT", description = "Prefer an agent with this specialization; may be repeated.")
    private List<String> specialization = List.of();
    @Option(names = "--param", paramLabel = "KEY=VALUE", description = "A parameter, passed to the script as SWARM_PARAM_<KEY>; may be repeated.")
    private Map<String, String> parameters = Map.of();
    @Option(names = "--artifact", paramLabel = "PATH", description = "A file or folder that the task produces in its working directory, for 'swarm task download'; may be repeated.")
    private List<String> artifacts = List.of();
    @Option(names = "--priority", paramLabel = "PRIORITY", description = "The priority: 0 to 100, or low, medium, high or critical. Default: 50.")
    private @Nullable String priority;
    @Option(names = "--retries", paramLabel = "N", defaultValue = "-1", description = "Maximum number of retries. Default: 3.")
    private int retries = -1;
    @Option(names = {"-w", "--wait"}, description = "Wait until the task has ended.")
    private boolean wait;

    /** Returns the request without its script. Call it once, because it may read standard input. */
    TaskRequest.Builder read(CommandContext context) {
        var request = new TaskRequest.Builder();
        request.model.prompt = prompt.text(patch.stdin, context);
        request.model.tokens = prompt.budget.tokens;
        request.model.maxCost = prompt.budget.maxCost;
        request.model.flex = prompt.budget.flex;
        request.model.schema = table.readSchema(context);
        request.model.names = names;
        request.model.tools = tools;
        request.model.approve = approve;
        request.vote.check = check;
        request.vote.noBaseline = noBaseline;
        request.from = from;
        request.labels = labels;
        request.onExit = onExit;
        request.name = name;
        request.type = type;
        request.capabilities = capabilities;
        request.specialization = specialization;
        request.parameters = parameters;
        request.artifacts = artifacts;
        request.priority = priority;
        request.retries = retries;
        request.awaited = wait;
        request.inputs = inputs.request();
        patch.fill(request);
        items.fill(request.items);
        request.items.output = table.output.file;
        request.items.explode = table.list.explode;
        request.items.sheet = table.sheet;
        request.items.sources = table.sources;
        repositories.fill(request.repositories);
        // Only candidates that take turns get a review, and can divide a wide failure. The budget of each issue limits their cost.
        request.vote.inTurn |= request.repositories.issueLabel != null && check != null
                && request.model.prompt != null && patch.candidates == null;
        return request;
    }

    void warnOfUnreadInput(Terminal terminal) {
        if (prompt.prompt != null) {
            patch.warnOfUnreadInput(prompt.prompt, terminal);
        }
    }
}
