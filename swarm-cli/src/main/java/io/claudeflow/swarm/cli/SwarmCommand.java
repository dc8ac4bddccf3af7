package io.claudeflow.swarm.cli;

import io.claudeflow.swarm.cli.command.AotTrainingCommand;
import io.claudeflow.swarm.cli.command.ApplyCommand;
import io.claudeflow.swarm.cli.command.AutoscaleCommand;
import io.claudeflow.swarm.cli.command.AutoscaleExplainCommand;
import io.claudeflow.swarm.cli.command.AutoscaleSimulateCommand;
import io.claudeflow.swarm.cli.command.AutoscaleTraceCommand;
import io.claudeflow.swarm.cli.command.BackupCommand;
import io.claudeflow.swarm.cli.command.BackupCreateCommand;
import io.claudeflow.swarm.cli.command.BackupDeleteCommand;
import io.claudeflow.swarm.cli.command.BackupListCommand;
import io.claudeflow.swarm.cli.command.CompletionCommand;
import io.claudeflow.swarm.cli.command.ConsoleCommand;
import io.claudeflow.swarm.cli.command.DecisionCommand;
import io.claudeflow.swarm.cli.command.DecisionExplainCommand;
import io.claudeflow.swarm.cli.command.DecisionListCommand;
import io.claudeflow.swarm.cli.command.DecisionProposeCommand;
import io.claudeflow.swarm.cli.command.DecisionRecountCommand;
import io.claudeflow.swarm.cli.command.DecisionShowCommand;
import io.claudeflow.swarm.cli.command.DecisionVoteCommand;
import io.claudeflow.swarm.cli.command.DecisionWatchCommand;
import io.claudeflow.swarm.cli.command.DeleteCommand;
import io.claudeflow.swarm.cli.command.DescribeCommand;
import io.claudeflow.swarm.cli.command.DownCommand;
import io.claudeflow.swarm.cli.command.EndpointCommand;
import io.claudeflow.swarm.cli.command.EventsCommand;
import io.claudeflow.swarm.cli.command.GetCommand;
import io.claudeflow.swarm.cli.command.KnowledgeAddCommand;
import io.claudeflow.swarm.cli.command.KnowledgeCommand;
import io.claudeflow.swarm.cli.command.KnowledgeReviewCommand;
import io.claudeflow.swarm.cli.command.KnowledgeSearchCommand;
import io.claudeflow.swarm.cli.command.KnowledgeShowCommand;
import io.claudeflow.swarm.cli.command.KnowledgeVoteCommand;
import io.claudeflow.swarm.cli.command.LlmCheckCommand;
import io.claudeflow.swarm.cli.command.LlmCommand;
import io.claudeflow.swarm.cli.command.LlmUseCommand;
import io.claudeflow.swarm.cli.command.LogsCommand;
import io.claudeflow.swarm.cli.command.McpCommand;
import io.claudeflow.swarm.cli.command.MemoryCommand;
import io.claudeflow.swarm.cli.command.MemoryDeleteCommand;
import io.claudeflow.swarm.cli.command.MemoryGetCommand;
import io.claudeflow.swarm.cli.command.MemoryListCommand;
import io.claudeflow.swarm.cli.command.MemoryPutCommand;
import io.claudeflow.swarm.cli.command.MemorySearchCommand;
import io.claudeflow.swarm.cli.command.MemoryWatchCommand;
import io.claudeflow.swarm.cli.command.ModelAnomaliesCommand;
import io.claudeflow.swarm.cli.command.ModelCommand;
import io.claudeflow.swarm.cli.command.ModelDeleteCommand;
import io.claudeflow.swarm.cli.command.ModelForecastCommand;
import io.claudeflow.swarm.cli.command.ModelInferCommand;
import io.claudeflow.swarm.cli.command.ModelListCommand;
import io.claudeflow.swarm.cli.command.ModelPushCommand;
import io.claudeflow.swarm.cli.command.ModelRollbackCommand;
import io.claudeflow.swarm.cli.command.ModelRoundsCommand;
import io.claudeflow.swarm.cli.command.ModelShowCommand;
import io.claudeflow.swarm.cli.command.ModelTrainCommand;
import io.claudeflow.swarm.cli.command.MonitoringCommand;
import io.claudeflow.swarm.cli.command.MonitoringDashboardsCommand;
import io.claudeflow.swarm.cli.command.MonitoringRulesCommand;
import io.claudeflow.swarm.cli.command.ProxyCommand;
import io.claudeflow.swarm.cli.command.ScaleCommand;
import io.claudeflow.swarm.cli.command.StatusCommand;
import io.claudeflow.swarm.cli.command.TaskApprovalCommand;
import io.claudeflow.swarm.cli.command.TaskBorrowCommand;
import io.claudeflow.swarm.cli.command.TaskCancelCommand;
import io.claudeflow.swarm.cli.command.TaskChatCommand;
import io.claudeflow.swarm.cli.command.TaskCommand;
import io.claudeflow.swarm.cli.command.TaskContinueCommand;
import io.claudeflow.swarm.cli.command.TaskDeleteCommand;
import io.claudeflow.swarm.cli.command.TaskDiffCommand;
import io.claudeflow.swarm.cli.command.TaskDownloadCommand;
import io.claudeflow.swarm.cli.command.TaskGraphCommand;
import io.claudeflow.swarm.cli.command.TaskItemsCommand;
import io.claudeflow.swarm.cli.command.TaskListCommand;
import io.claudeflow.swarm.cli.command.TaskLogsCommand;
import io.claudeflow.swarm.cli.command.TaskRetryCommand;
import io.claudeflow.swarm.cli.command.TaskSubmitCommand;
import io.claudeflow.swarm.cli.command.TaskWaitCommand;
import io.claudeflow.swarm.cli.command.TokenCommand;
import io.claudeflow.swarm.cli.command.TopologyCommand;
import io.claudeflow.swarm.cli.command.UpCommand;
import io.claudeflow.swarm.cli.command.UsageCommand;
import io.claudeflow.swarm.cli.command.VersionCommand;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.process.ExitCode;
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
