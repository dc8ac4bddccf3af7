package io.claudeflow.swarm.cli.task.input;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.cli.options.ServerOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code swarm task borrow}. */
@Command(name = "borrow", description = {
    "Print the value of spec.borrow with which a local task uses what is installed for these inputs.",
    "It is for programs that submit tasks over HTTP, and prints nothing on a cluster. 'swarm task submit' and the Python client do this by themselves."})
public final class TaskBorrowCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServerOptions where = new ServerOptions();

    @Mixin
    private InputOptions options = new InputOptions();

    public TaskBorrowCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var spec = JsonNodeFactory.instance.objectNode();
        var inputs = options.request();
        var _ = inputs.given();
        inputs.borrow(inputs.read(context), spec, true, where.target(context), context);
        spec.optional("borrow").map(JsonNode::asText).ifPresent(context.terminal()::line);
        return ExitCode.OK;
    }
}
