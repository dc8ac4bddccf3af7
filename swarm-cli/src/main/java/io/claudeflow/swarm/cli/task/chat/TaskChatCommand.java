package io.claudeflow.swarm.cli.task.chat;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.task.RecordedData;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm task chat}. */
@Command(name = "chat", description = "Print a task's conversations with its language model, and their usage.")
public final class TaskChatCommand implements Callable<Integer> {
    private static final Duration POLL = Duration.ofMillis(500);

    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Parameters(paramLabel = "TASK", description = "Its name or its UID.")
    private String name = "";

    @Option(names = {"-f", "--follow"}, description = "Keep printing until the task has ended.")
    private boolean follow;

    public TaskChatCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var printer = new ChatPrinter(context.terminal());
        try (var api = where.api(context); var task = where.task(api, name)) {
            while (true) {
                var state = task.readAll();
                state.conversations().forEach(printer::print);
                if (!follow || state.ended() || context.terminal().closed()) {
                    task.noteOnLateRows().ifPresent(context.terminal()::say);
                    if (!printer.printedAny() && task.noteOnLateRows().isEmpty()) {
                        context.terminal()
                                .say(state.ended()
                                        ? "No conversation is stored. Only executor llm has one, and after the task's end only a shared memory keeps it,"
                                                + " for 7 days. See also: swarm task logs " + name
                                        : "No conversation has begun. Only executor llm has one.");
                    }
                    long recorded = RecordedData.of(state.task(), DataPiece.Kind.CONVERSATION).pieces();
                    if (state.conversations().size() < recorded) {
                        context.terminal()
                                .say("swarm: " + (recorded - state.conversations().size()) + " of the task's "
                                        + recorded
                                        + " conversations are gone: the shared memory keeps them for a week, and those of a table only while it has room");
                    }
                    printer.usage(state.task().path("usage"));
                    return ExitCode.OK;
                }
                Thread.sleep(POLL);
            }
        }
    }
}
