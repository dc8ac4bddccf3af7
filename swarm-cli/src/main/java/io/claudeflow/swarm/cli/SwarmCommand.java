package io.claudeflow.swarm.cli;

import io.claudeflow.swarm.cli.access.EndpointCommand;
import io.claudeflow.swarm.cli.access.TokenCommand;
import io.claudeflow.swarm.cli.autoscale.AutoscaleCommands;
import io.claudeflow.swarm.cli.backup.BackupCommands;
import io.claudeflow.swarm.cli.console.ConsoleCommand;
import io.claudeflow.swarm.cli.console.ProxyCommand;
import io.claudeflow.swarm.cli.decision.DecisionCommands;
import io.claudeflow.swarm.cli.graph.TaskGraphCommand;
import io.claudeflow.swarm.cli.graph.TopologyCommand;
import io.claudeflow.swarm.cli.job.ExtractCommand;
import io.claudeflow.swarm.cli.job.ExtractHelp;
import io.claudeflow.swarm.cli.job.FixCommand;
import io.claudeflow.swarm.cli.job.FixHelp;
import io.claudeflow.swarm.cli.job.TaskRetryCommand;
import io.claudeflow.swarm.cli.job.TaskWaitCommand;
import io.claudeflow.swarm.cli.knowledge.KnowledgeCommands;
import io.claudeflow.swarm.cli.knowledge.KnowledgeCorrectionsCommand;
import io.claudeflow.swarm.cli.llm.LlmCommands;
import io.claudeflow.swarm.cli.llm.LlmUseCommand;
import io.claudeflow.swarm.cli.llm.UsageCommand;
import io.claudeflow.swarm.cli.logs.LogsCommand;
import io.claudeflow.swarm.cli.mcp.McpCommand;
import io.claudeflow.swarm.cli.memory.MemoryCommands;
import io.claudeflow.swarm.cli.memory.MemoryWatchCommand;
import io.claudeflow.swarm.cli.model.ModelCommands;
import io.claudeflow.swarm.cli.model.ModelTrainCommand;
import io.claudeflow.swarm.cli.monitoring.MonitoringCommands;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.resource.ApplyCommand;
import io.claudeflow.swarm.cli.resource.DeleteCommand;
import io.claudeflow.swarm.cli.resource.DescribeCommand;
import io.claudeflow.swarm.cli.resource.GetCommand;
import io.claudeflow.swarm.cli.resource.ScaleCommand;
import io.claudeflow.swarm.cli.status.EventsCommand;
import io.claudeflow.swarm.cli.status.StatusCommand;
import io.claudeflow.swarm.cli.task.TaskCommands;
import io.claudeflow.swarm.cli.task.TaskDeleteCommand;
import io.claudeflow.swarm.cli.task.TaskListCommand;
import io.claudeflow.swarm.cli.task.submit.TaskSubmitCommand;
import io.claudeflow.swarm.cli.task.table.TaskCorrectCommand;
import io.claudeflow.swarm.cli.task.table.TaskItemsCommand;
import io.claudeflow.swarm.cli.up.AotTrainingCommand;
import io.claudeflow.swarm.cli.up.DownCommand;
import io.claudeflow.swarm.cli.up.UpCommand;
import java.util.LinkedHashMap;
import java.util.List;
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
final class SwarmCommand {
    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
    private boolean help;
    /** Factories of the commands by name, in the order of the help page. */
    static Map<String, Supplier<Object>> verbs(CommandContext context) {
        var commands = new LinkedHashMap<String, Supplier<Object>>();
        commands.put("fix", () -> FixHelp.of(new FixCommand(context)));
        commands.put("extract", () -> ExtractHelp.of(new ExtractCommand(context)));
        commands.put("task", () -> CommandGroup.of(new TaskCommands(context),
                List.of("submit", "wait", "list", "items", "correct", "logs", "retry", "continue", "diff",
                        "download", "borrow", "graph", "chat", "approve", "reject", "cancel", "keep", "delete"),
                SubmitHelp.of(new TaskSubmitCommand(context)), new TaskWaitCommand(context),
                new TaskListCommand(context), new TaskItemsCommand(context), new TaskCorrectCommand(context),
                new TaskRetryCommand(context).withHelp(), new TaskGraphCommand(context),
                new TaskDeleteCommand(context)));
        commands.put("up", () -> new UpCommand(context));
        commands.put("down", () -> new DownCommand(context));
        commands.put("llm", () -> CommandGroup.of(new LlmCommands(context),
                List.of("use", "check", "remove"),
                new LlmUseCommand(context)));
        commands.put("apply", () -> new ApplyCommand(context));
        commands.put("delete", () -> new DeleteCommand(context));
        commands.put("scale", () -> new ScaleCommand(context));
        commands.put("autoscale", () -> CommandGroup.of(new AutoscaleCommands(context),
                List.of("explain", "trace", "simulate")));
        commands.put("backup", () -> CommandGroup.of(new BackupCommands(context),
                List.of("create", "list", "delete")));
        commands.put("status", () -> new StatusCommand(context));
        commands.put("console", () -> new ConsoleCommand(context));
        commands.put("usage", () -> new UsageCommand(context));
        commands.put("get", () -> new GetCommand(context));
        commands.put("describe", () -> new DescribeCommand(context));
        commands.put("logs", () -> new LogsCommand(context));
        commands.put("events", () -> new EventsCommand(context));
        commands.put("topology", () -> new TopologyCommand(context));
        commands.put("monitoring", () -> CommandGroup.of(new MonitoringCommands(context),
                List.of("rules", "dashboards")));
        commands.put("decision", () -> CommandGroup.of(new DecisionCommands(context),
                List.of("propose", "vote", "list", "show", "watch", "explain", "recount")));
        commands.put("memory", () -> CommandGroup.of(new MemoryCommands(context),
                List.of("get", "put", "list", "search", "watch", "delete"),
                new MemoryWatchCommand(context)));
        commands.put("knowledge", () -> CommandGroup.of(new KnowledgeCommands(context),
                List.of("add", "search", "show", "confirm", "dispute", "retract", "vote", "corrections"),
                new KnowledgeCorrectionsCommand(context)));
        commands.put("model", () -> CommandGroup.of(new ModelCommands(context),
                List.of("list", "show", "push", "infer", "forecast", "anomalies", "train", "rounds", "rollback",
                        "delete"),
                new ModelTrainCommand(context)));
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
