package io.claudeflow.swarm.cli.mcp;

import io.claudeflow.swarm.cli.job.ModelOptions;
import io.claudeflow.swarm.cli.options.CommandHints;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.input.PrivateOptions;
import io.claudeflow.swarm.client.caller.ExitCode;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code swarm mcp}. */
@Command(name = "mcp", description = {
    "Let a coding assistant hand work to the swarm, as an MCP server on standard input and output.",
    "Its tasks are sandboxed without the network, name no Secrets, and have a budget. It reads and writes files only below the current folder. --model sets the default of the tools fix and extract."})
public final class McpCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Mixin
    private PrivateOptions named = new PrivateOptions();

    @Mixin
    private ModelOptions model = new ModelOptions();

    @Option(names = "--network", description = "Give the tasks' sandboxes the network. An assistant cannot choose that itself.")
    private boolean network;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    public McpCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        var project = AssistantLimits.inProject(context);
        var limits = new AssistantLimits(project, named, network);
        var hints = new CommandHints(context.command(), spec.commandLine().getParseResult());
        var calls = new ToolCall.Runner(project, hints::complete);
        new McpServers(new SwarmTools(calls, where, limits, new JobTools(calls, where.selection(), model, limits)))
                .serve(System.in, context.terminal().out());
        return ExitCode.OK;
    }
}
