package io.claudeflow.swarm.cli;

import io.claudeflow.swarm.cli.access.EndpointCommand;
import io.claudeflow.swarm.cli.access.TokenCommand;
import io.claudeflow.swarm.cli.autoscale.AutoscaleExplainCommand;
import io.claudeflow.swarm.cli.autoscale.AutoscaleSimulateCommand;
import io.claudeflow.swarm.cli.autoscale.AutoscaleTraceCommand;
import io.claudeflow.swarm.cli.backup.BackupCreateCommand;
import io.claudeflow.swarm.cli.backup.BackupDeleteCommand;
import io.claudeflow.swarm.cli.backup.BackupListCommand;
import io.claudeflow.swarm.cli.console.ConsoleCommand;
import io.claudeflow.swarm.cli.console.ProxyCommand;
import io.claudeflow.swarm.cli.decision.DecisionExplainCommand;
import io.claudeflow.swarm.cli.decision.DecisionListCommand;
import io.claudeflow.swarm.cli.decision.DecisionProposeCommand;
import io.claudeflow.swarm.cli.decision.DecisionRecountCommand;
import io.claudeflow.swarm.cli.decision.DecisionShowCommand;
import io.claudeflow.swarm.cli.decision.DecisionVoteCommand;
import io.claudeflow.swarm.cli.decision.DecisionWatchCommand;
import io.claudeflow.swarm.cli.graph.TaskGraphCommand;
import io.claudeflow.swarm.cli.graph.TopologyCommand;
import io.claudeflow.swarm.cli.job.ExtractCommand;
import io.claudeflow.swarm.cli.job.ExtractHelp;
import io.claudeflow.swarm.cli.job.FixCommand;
import io.claudeflow.swarm.cli.job.FixHelp;
import io.claudeflow.swarm.cli.job.TaskRetryCommand;
import io.claudeflow.swarm.cli.job.TaskWaitCommand;
import io.claudeflow.swarm.cli.knowledge.KnowledgeAddCommand;
import io.claudeflow.swarm.cli.knowledge.KnowledgeCorrectionsCommand;
import io.claudeflow.swarm.cli.knowledge.KnowledgeReviewCommand;
import io.claudeflow.swarm.cli.knowledge.KnowledgeSearchCommand;
import io.claudeflow.swarm.cli.knowledge.KnowledgeShowCommand;
import io.claudeflow.swarm.cli.knowledge.KnowledgeVoteCommand;
import io.claudeflow.swarm.cli.llm.LlmCheckCommand;
import io.claudeflow.swarm.cli.llm.LlmRemoveCommand;
import io.claudeflow.swarm.cli.llm.LlmUseCommand;
import io.claudeflow.swarm.cli.llm.UsageCommand;
import io.claudeflow.swarm.cli.logs.LogsCommand;
import io.claudeflow.swarm.cli.logs.TaskLogsCommand;
import io.claudeflow.swarm.cli.mcp.McpCommand;
import io.claudeflow.swarm.cli.memory.MemoryDeleteCommand;
import io.claudeflow.swarm.cli.memory.MemoryGetCommand;
import io.claudeflow.swarm.cli.memory.MemoryListCommand;
import io.claudeflow.swarm.cli.memory.MemoryPutCommand;
import io.claudeflow.swarm.cli.memory.MemorySearchCommand;
import io.claudeflow.swarm.cli.memory.MemoryWatchCommand;
import io.claudeflow.swarm.cli.model.ModelAnomaliesCommand;
import io.claudeflow.swarm.cli.model.ModelDeleteCommand;
import io.claudeflow.swarm.cli.model.ModelForecastCommand;
import io.claudeflow.swarm.cli.model.ModelInferCommand;
import io.claudeflow.swarm.cli.model.ModelListCommand;
import io.claudeflow.swarm.cli.model.ModelPushCommand;
import io.claudeflow.swarm.cli.model.ModelRollbackCommand;
import io.claudeflow.swarm.cli.model.ModelRoundsCommand;
import io.claudeflow.swarm.cli.model.ModelShowCommand;
import io.claudeflow.swarm.cli.model.ModelTrainCommand;
import io.claudeflow.swarm.cli.monitoring.MonitoringDashboardsCommand;
import io.claudeflow.swarm.cli.monitoring.MonitoringRulesCommand;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.resource.ApplyCommand;
import io.claudeflow.swarm.cli.resource.DeleteCommand;
import io.claudeflow.swarm.cli.resource.DescribeCommand;
import io.claudeflow.swarm.cli.resource.GetCommand;
import io.claudeflow.swarm.cli.resource.ScaleCommand;
import io.claudeflow.swarm.cli.status.EventsCommand;
import io.claudeflow.swarm.cli.status.StatusCommand;
import io.claudeflow.swarm.cli.task.TaskCancelCommand;
import io.claudeflow.swarm.cli.task.TaskDeleteCommand;
import io.claudeflow.swarm.cli.task.TaskKeepCommand;
import io.claudeflow.swarm.cli.task.TaskListCommand;
import io.claudeflow.swarm.cli.task.chat.TaskApprovalCommand;
import io.claudeflow.swarm.cli.task.chat.TaskChatCommand;
import io.claudeflow.swarm.cli.task.input.TaskBorrowCommand;
import io.claudeflow.swarm.cli.task.patch.TaskDiffCommand;
import io.claudeflow.swarm.cli.task.result.TaskDownloadCommand;
import io.claudeflow.swarm.cli.task.submit.TaskContinueCommand;
import io.claudeflow.swarm.cli.task.submit.TaskSubmitCommand;
import io.claudeflow.swarm.cli.task.table.TaskCorrectCommand;
import io.claudeflow.swarm.cli.task.table.TaskItemsCommand;
import io.claudeflow.swarm.cli.up.AotTrainingCommand;
import io.claudeflow.swarm.cli.up.DownCommand;
import io.claudeflow.swarm.cli.up.UpCommand;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code swarm} and its verbs. Without a verb it prints help. */
@Command(name = "swarm", synopsisSubcommandLabel = "COMMAND", description = {
    "Let a swarm of agents fix your code, or turn your documents into a table.", "",
    "  swarm fix 'pytest -q'",
    "  swarm extract invoices/ --fields 'payer, amount:number, due:date' --output invoices.xlsx", "",
    "Both start a swarm on this machine if none runs, and --model connects its language model.",
    "'swarm COMMAND --help' shows the options and exit codes of a command."}, usageHelpWidth = 110, synopsisHeading = "Usage: ", descriptionHeading = "%n", exitCodeListHeading = "%nExit codes:%n", exitCodeList = {
        "0:done", "1:failed", "2:the command line or a file is wrong",
        "3:no API server answers (usually: no local swarm is running)", "4:not found",
        "5:timed out", "124:a task that was waited for ran into its timeout",
        "130:interrupted by Ctrl-C"})
final class SwarmCommand extends CommandGroup {
    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
    private boolean help;
    /** Factories of the commands by name, in the order of the help page. */
    static Map<String, Supplier<Object>> verbs(CommandContext context) {
        var commands = new LinkedHashMap<String, Supplier<Object>>();
        commands.put("fix", () -> FixHelp.of(new FixCommand(context)));
        commands.put("extract", () -> ExtractHelp.of(new ExtractCommand(context)));
        commands.put("task", () -> CommandGroup.of(
                "Submit, list, follow, correct, retry, draw, approve, cancel, keep and delete tasks, and download their files.",
                SubmitHelp.of(new TaskSubmitCommand(context)), new TaskWaitCommand(context),
                new TaskListCommand(context),
                new TaskItemsCommand(context), new TaskCorrectCommand(context),
                new TaskLogsCommand(context), new TaskRetryCommand(context).withHelp(),
                new TaskContinueCommand(context), new TaskDiffCommand(context), new TaskDownloadCommand(context),
                new TaskBorrowCommand(context), new TaskGraphCommand(context), new TaskChatCommand(context),
                new TaskApprovalCommand.Approve(context), new TaskApprovalCommand.Reject(context),
                new TaskCancelCommand(context), new TaskKeepCommand(context), new TaskDeleteCommand(context)));
        commands.put("up", () -> new UpCommand(context));
        commands.put("down", () -> new DownCommand(context));
        commands.put("llm", () -> CommandGroup.of("Connect language models to a swarm, and check them.",
                new LlmUseCommand(context), new LlmCheckCommand(context), new LlmRemoveCommand(context)));
        commands.put("apply", () -> new ApplyCommand(context));
        commands.put("delete", () -> new DeleteCommand(context));
        commands.put("scale", () -> new ScaleCommand(context));
        commands.put("autoscale",
                () -> CommandGroup.of("Explain the autoscaler's decisions, and try a policy on a trace.",
                        new AutoscaleExplainCommand(context), new AutoscaleTraceCommand(context),
                        new AutoscaleSimulateCommand(context)));
        commands.put("backup", () -> CommandGroup.of("Create, list and delete the backups of a swarm.",
                new BackupCreateCommand(context), new BackupListCommand(context), new BackupDeleteCommand(context)));
        commands.put("status", () -> new StatusCommand(context));
        commands.put("console", () -> new ConsoleCommand(context));
        commands.put("usage", () -> new UsageCommand(context));
        commands.put("get", () -> new GetCommand(context));
        commands.put("describe", () -> new DescribeCommand(context));
        commands.put("logs", () -> new LogsCommand(context));
        commands.put("events", () -> new EventsCommand(context));
        commands.put("topology", () -> new TopologyCommand(context));
        commands.put("monitoring",
                () -> CommandGroup.of("Print alert rules and dashboards for your own Prometheus and Grafana.",
                        new MonitoringRulesCommand(context), new MonitoringDashboardsCommand(context)));
        commands.put("decision",
                () -> CommandGroup.of("Put questions to a vote of the agents, and inspect the votes and outcomes.",
                        new DecisionProposeCommand(context), new DecisionVoteCommand(context),
                        new DecisionListCommand(context), new DecisionShowCommand(context),
                        new DecisionWatchCommand(context), new DecisionExplainCommand(context),
                        new DecisionRecountCommand(context)));
        commands.put("memory", () -> CommandGroup.of("Read and write the shared memory of a swarm.",
                new MemoryGetCommand(context), new MemoryPutCommand(context), new MemoryListCommand(context),
                new MemorySearchCommand(context), new MemoryWatchCommand(context), new MemoryDeleteCommand(context)));
        commands.put("knowledge",
                () -> CommandGroup.of(
                        "Read and review the findings that the agents of a swarm have shared, and your corrections of tables.",
                        new KnowledgeAddCommand(context), new KnowledgeSearchCommand(context),
                        new KnowledgeShowCommand(context), new KnowledgeReviewCommand.Confirm(context),
                        new KnowledgeReviewCommand.Dispute(context), new KnowledgeReviewCommand.Retract(context),
                        new KnowledgeVoteCommand(context), new KnowledgeCorrectionsCommand(context)));
        commands.put("model", () -> CommandGroup.of("List, push, run, train and roll back the models of a swarm.",
                new ModelListCommand(context), new ModelShowCommand(context), new ModelPushCommand(context),
                new ModelInferCommand(context), new ModelForecastCommand(context), new ModelAnomaliesCommand(context),
                new ModelTrainCommand(context), new ModelRoundsCommand(context), new ModelRollbackCommand(context),
                new ModelDeleteCommand(context)));
        commands.put("mcp", () -> new McpCommand(context));
        commands.put("proxy", () -> new ProxyCommand(context));
        commands.put("token", () -> new TokenCommand(context));
        commands.put("endpoint", () -> new EndpointCommand(context));
        commands.put("completion", () -> new CompletionCommand(context, () -> Cli.commandLine(context)));
        commands.put("version", () -> new VersionCommand(context));
        commands.put("train", () -> new AotTrainingCommand(context, Cli::run));
        return commands;
    }
}
