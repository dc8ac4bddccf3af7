package io.claudeflow.swarm.cli.job;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.result.TaskOutput;
import io.claudeflow.swarm.cli.task.submit.BudgetOptions;
import io.claudeflow.swarm.cli.task.table.AnswerTable;
import io.claudeflow.swarm.cli.task.table.OutputOption;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.task.FollowedJobs;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.jobs.extract.TableRetry;
import io.claudeflow.swarm.jobs.retry.RetryRequest;
import io.claudeflow.swarm.jobs.run.JobSwarm;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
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

    @Mixin
    private BudgetOptions budget = new BudgetOptions();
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

    @Mixin
    private OutputOption table = new OutputOption();

    public TaskRetryCommand(CommandContext context) {
        this.context = context;
    }

    /** Returns the command with a help that says what a budget means for a retry. */
    public CommandLine withHelp() {
        var line = new CommandLine(this);
        var spec = line.getCommandSpec();
        Map.of("--tokens", "A new budget.tokens. What the task has spent so far counts towards it.", "--max-cost",
                "A new budget.cost. What the task has cost so far counts towards it.", "--flex",
                "Go on in the flex tier, or with --no-flex at the full price. Default: as before.")
                .forEach((name, description) -> {
                    var option = spec.findOption(name);
                    spec.remove(option).addOption(option.toBuilder().description(description).build());
                });
        return line;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        var terminal = context.terminal();
        var request = new RetryRequest(all, items, parameters, budget.tokens, budget.maxCost, turns, file, check,
                repairs, setup, budget.flex, yes);
        var path = table.path();
        var output = path == null
                ? null
                : new TableFile(context.resolve(path), true, item -> all || items.contains(item));
        try (var api = where.api(context)) {
            var task = where.named(api, name);
            var resource = task.resource();
            if (resource == null || TablePart.of(resource).isEmpty()) {
                request.send(api, task, context);
                return wait || output != null
                        ? new TaskOutput(api, terminal, null, output).await(task, null)
                        : ExitCode.OK;
            }
            try (var jobs = FollowedJobs.withoutRepetition(terminal)) {
                jobs.hint(part -> new WaitCommand(context).with("--output", path).of(part)
                        + api.selection(part.namespace()));
                return TableRetry.run(context, new JobSwarm(where.selection().target(context), api, task.swarm(), jobs),
                        resource, request.prepare(api, task, context), output == null && wait ? TableFile.NONE : output,
                        new AnswerTable(terminal, true));
            }
        }
    }
}
