package io.claudeflow.swarm.cli;

import io.claudeflow.swarm.cli.access.EndpointCommand;
import io.claudeflow.swarm.cli.access.TokenCommand;
import io.claudeflow.swarm.cli.autoscale.AutoscaleCommand;
import io.claudeflow.swarm.cli.autoscale.AutoscaleExplainCommand;
import io.claudeflow.swarm.cli.autoscale.AutoscaleSimulateCommand;
import io.claudeflow.swarm.cli.autoscale.AutoscaleTraceCommand;
import io.claudeflow.swarm.cli.backup.BackupCommand;
import io.claudeflow.swarm.cli.backup.BackupCreateCommand;
import io.claudeflow.swarm.cli.backup.BackupDeleteCommand;
import io.claudeflow.swarm.cli.backup.BackupListCommand;
import io.claudeflow.swarm.cli.console.ConsoleCommand;
import io.claudeflow.swarm.cli.console.ProxyCommand;
import io.claudeflow.swarm.cli.decision.DecisionCommand;
import io.claudeflow.swarm.cli.decision.DecisionExplainCommand;
import io.claudeflow.swarm.cli.decision.DecisionListCommand;
import io.claudeflow.swarm.cli.decision.DecisionProposeCommand;
import io.claudeflow.swarm.cli.decision.DecisionRecountCommand;
import io.claudeflow.swarm.cli.decision.DecisionShowCommand;
import io.claudeflow.swarm.cli.decision.DecisionVoteCommand;
import io.claudeflow.swarm.cli.decision.DecisionWatchCommand;
import io.claudeflow.swarm.cli.graph.TaskGraphCommand;
import io.claudeflow.swarm.cli.graph.TopologyCommand;
import io.claudeflow.swarm.cli.knowledge.KnowledgeAddCommand;
import io.claudeflow.swarm.cli.knowledge.KnowledgeCommand;
import io.claudeflow.swarm.cli.knowledge.KnowledgeReviewCommand;
import io.claudeflow.swarm.cli.knowledge.KnowledgeSearchCommand;
import io.claudeflow.swarm.cli.knowledge.KnowledgeShowCommand;
import io.claudeflow.swarm.cli.knowledge.KnowledgeVoteCommand;
import io.claudeflow.swarm.cli.llm.LlmCheckCommand;
import io.claudeflow.swarm.cli.llm.LlmCommand;
import io.claudeflow.swarm.cli.llm.LlmUseCommand;
import io.claudeflow.swarm.cli.llm.UsageCommand;
import io.claudeflow.swarm.cli.logs.LogsCommand;
import io.claudeflow.swarm.cli.logs.TaskLogsCommand;
import io.claudeflow.swarm.cli.mcp.McpCommand;
import io.claudeflow.swarm.cli.memory.MemoryCommand;
import io.claudeflow.swarm.cli.memory.MemoryDeleteCommand;
import io.claudeflow.swarm.cli.memory.MemoryGetCommand;
import io.claudeflow.swarm.cli.memory.MemoryListCommand;
import io.claudeflow.swarm.cli.memory.MemoryPutCommand;
import io.claudeflow.swarm.cli.memory.MemorySearchCommand;
import io.claudeflow.swarm.cli.memory.MemoryWatchCommand;
import io.claudeflow.swarm.cli.model.ModelAnomaliesCommand;
import io.claudeflow.swarm.cli.model.ModelCommand;
import io.claudeflow.swarm.cli.model.ModelDeleteCommand;
import io.claudeflow.swarm.cli.model.ModelForecastCommand;
import io.claudeflow.swarm.cli.model.ModelInferCommand;
import io.claudeflow.swarm.cli.model.ModelListCommand;
import io.claudeflow.swarm.cli.model.ModelPushCommand;
import io.claudeflow.swarm.cli.model.ModelRollbackCommand;
import io.claudeflow.swarm.cli.model.ModelRoundsCommand;
import io.claudeflow.swarm.cli.model.ModelShowCommand;
import io.claudeflow.swarm.cli.model.ModelTrainCommand;
import io.claudeflow.swarm.cli.monitoring.MonitoringCommand;
import io.claudeflow.swarm.cli.monitoring.MonitoringDashboardsCommand;
import io.claudeflow.swarm.cli.monitoring.MonitoringRulesCommand;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.process.ExitCode;
import io.claudeflow.swarm.cli.resource.ApplyCommand;
import io.claudeflow.swarm.cli.resource.DeleteCommand;
import io.claudeflow.swarm.cli.resource.DescribeCommand;
import io.claudeflow.swarm.cli.resource.GetCommand;
import io.claudeflow.swarm.cli.resource.ScaleCommand;
import io.claudeflow.swarm.cli.status.EventsCommand;
import io.claudeflow.swarm.cli.status.StatusCommand;
import io.claudeflow.swarm.cli.task.TaskCancelCommand;
import io.claudeflow.swarm.cli.task.TaskCommand;
import io.claudeflow.swarm.cli.task.TaskDeleteCommand;
import io.claudeflow.swarm.cli.task.TaskListCommand;
import io.claudeflow.swarm.cli.task.TaskRetryCommand;
import io.claudeflow.swarm.cli.task.chat.TaskApprovalCommand;
import io.claudeflow.swarm.cli.task.chat.TaskChatCommand;
import io.claudeflow.swarm.cli.task.input.TaskBorrowCommand;
import io.claudeflow.swarm.cli.task.patch.TaskDiffCommand;
import io.claudeflow.swarm.cli.task.result.TaskDownloadCommand;
import io.claudeflow.swarm.cli.task.result.TaskWaitCommand;
import io.claudeflow.swarm.cli.task.submit.TaskContinueCommand;
import io.claudeflow.swarm.cli.task.submit.TaskSubmitCommand;
import io.claudeflow.swarm.cli.task.table.TaskItemsCommand;
import io.claudeflow.swarm.cli.up.AotTrainingCommand;
import io.claudeflow.swarm.cli.up.DownCommand;
import io.claudeflow.swarm.cli.up.UpCommand;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command {@code swarm} and its verbs. Without a verb it prints help. */
@Command(name = "swarm", synopsisSubcommandLabel = "COMMAND", description = {
    "Run swarms of agents on this machine, and manage them.", "",
    "  swarm up -f examples/hivemind-cluster.yaml    start a swarm; Ctrl-C stops it and keeps its state",
    "  swarm task submit --wait -- wc -w README.md   run a command on an agent",
    "  swarm COMMAND --help                          show the options and exit codes of a command"}, usageHelpWidth = 110, synopsisHeading = "Usage: ", descriptionHeading = "%n", optionListHeading = "%nOptions:%n", commandListHeading = "%nCommands:%n", exitCodeListHeading = "%nExit codes:%n", exitCodeList = {
        "0:done", "1:failed", "2:the command line or a file is wrong",
        "3:no API server answers (usually: no local swarm is running)", "4:not found",
        "5:timed out", "124:a task that was waited for ran into its timeout",
        "130:interrupted by Ctrl-C"})
final class SwarmCommand implements Callable<Integer> {
    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
    private boolean help;
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        spec.commandLine().usage(spec.commandLine().getOut());
        return ExitCode.USAGE;
    }

    /** Factories of the commands by name, in the order of the help page. */
    static Map<String, Supplier<Object>> verbs(CommandContext context) {
        var commands = new LinkedHashMap<String, Supplier<Object>>();
        commands.put("up", () -> new UpCommand(context, Main.class.getName()));
        commands.put("down", () -> new DownCommand(context));
        commands.put("status", () -> new StatusCommand(context));
        commands.put("console", () -> new ConsoleCommand(context));
        commands.put("proxy", () -> new ProxyCommand(context));
        commands.put("mcp", () -> new McpCommand(context, Cli::run));
        commands.put("get", () -> new GetCommand(context));
        commands.put("describe", () -> new DescribeCommand(context));
        commands.put("apply", () -> new ApplyCommand(context));
        commands.put("delete", () -> new DeleteCommand(context));
        commands.put("scale", () -> new ScaleCommand(context));
        commands.put("autoscale", () -> new CommandLine(new AutoscaleCommand())
                .addSubcommand(new AutoscaleExplainCommand(context))
                .addSubcommand(new AutoscaleTraceCommand(context))
                .addSubcommand(new AutoscaleSimulateCommand(context)));
        commands.put("logs", () -> new LogsCommand(context));
        commands.put("events", () -> new EventsCommand(context));
        commands.put("task", () -> new CommandLine(new TaskCommand())
                .addSubcommand(new TaskSubmitCommand(context))
                .addSubcommand(new TaskWaitCommand(context))
                .addSubcommand(new TaskListCommand(context))
                .addSubcommand(new TaskItemsCommand(context))
                .addSubcommand(new TaskLogsCommand(context))
                .addSubcommand(new TaskRetryCommand(context))
                .addSubcommand(new TaskContinueCommand(context))
                .addSubcommand(new TaskDiffCommand(context))
                .addSubcommand(new TaskDownloadCommand(context))
                .addSubcommand(new TaskBorrowCommand(context))
                .addSubcommand(new TaskGraphCommand(context))
                .addSubcommand(new TaskChatCommand(context))
                .addSubcommand(new TaskApprovalCommand.Approve(context))
                .addSubcommand(new TaskApprovalCommand.Reject(context))
                .addSubcommand(new TaskCancelCommand(context))
                .addSubcommand(new TaskDeleteCommand(context)));
        commands.put("decision", () -> new CommandLine(new DecisionCommand())
                .addSubcommand(new DecisionProposeCommand(context))
                .addSubcommand(new DecisionVoteCommand(context))
                .addSubcommand(new DecisionListCommand(context))
                .addSubcommand(new DecisionShowCommand(context))
                .addSubcommand(new DecisionWatchCommand(context))
                .addSubcommand(new DecisionExplainCommand(context))
                .addSubcommand(new DecisionRecountCommand(context)));
        commands.put("memory", () -> new CommandLine(new MemoryCommand())
                .addSubcommand(new MemoryGetCommand(context))
                .addSubcommand(new MemoryPutCommand(context))
                .addSubcommand(new MemoryListCommand(context))
                .addSubcommand(new MemorySearchCommand(context))
                .addSubcommand(new MemoryWatchCommand(context))
                .addSubcommand(new MemoryDeleteCommand(context)));
        commands.put("knowledge", () -> new CommandLine(new KnowledgeCommand())
                .addSubcommand(new KnowledgeAddCommand(context))
                .addSubcommand(new KnowledgeSearchCommand(context))
                .addSubcommand(new KnowledgeShowCommand(context))
                .addSubcommand(new KnowledgeReviewCommand.Confirm(context))
                .addSubcommand(new KnowledgeReviewCommand.Dispute(context))
                .addSubcommand(new KnowledgeReviewCommand.Retract(context))
                .addSubcommand(new KnowledgeVoteCommand(context)));
        commands.put("backup", () -> new CommandLine(new BackupCommand())
                .addSubcommand(new BackupCreateCommand(context))
                .addSubcommand(new BackupListCommand(context))
                .addSubcommand(new BackupDeleteCommand(context)));
        commands.put("model", () -> new CommandLine(new ModelCommand())
                .addSubcommand(new ModelListCommand(context))
                .addSubcommand(new ModelShowCommand(context))
                .addSubcommand(new ModelPushCommand(context))
                .addSubcommand(new ModelInferCommand(context))
                .addSubcommand(new ModelForecastCommand(context))
                .addSubcommand(new ModelAnomaliesCommand(context))
                .addSubcommand(new ModelTrainCommand(context))
                .addSubcommand(new ModelRoundsCommand(context))
                .addSubcommand(new ModelRollbackCommand(context))
                .addSubcommand(new ModelDeleteCommand(context)));
        commands.put("llm", () -> new CommandLine(new LlmCommand()).addSubcommand(new LlmUseCommand(context))
                .addSubcommand(new LlmCheckCommand(context)));
        commands.put("usage", () -> new UsageCommand(context));
        commands.put("topology", () -> new TopologyCommand(context));
        commands.put("monitoring", () -> new CommandLine(new MonitoringCommand())
                .addSubcommand(new MonitoringRulesCommand(context))
                .addSubcommand(new MonitoringDashboardsCommand(context)));
        commands.put("token", () -> new TokenCommand(context));
        commands.put("endpoint", () -> new EndpointCommand(context));
        commands.put("completion", () -> new CompletionCommand(context, () -> Cli.commandLine(context)));
        commands.put("version", () -> new VersionCommand(context));
        commands.put("train", () -> new AotTrainingCommand(context, Cli::run));
        return commands;
    }
}
