package io.claudeflow.swarm.cli.console;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.jobs.saved.SavedTables;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm console}. */
@Command(name = "console", description = {
    "Open a web page that turns documents into a checked table, and shows the swarm live.",
    "It starts the local swarm if none runs, and again if that stops.",
    "It listens on 127.0.0.1 until you press Ctrl-C, and has the rights of your kubeconfig."})
public final class ConsoleCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Option(names = "--port", paramLabel = "PORT", description = "The port to listen on. Default: any free one.")
    private int port;

    @Option(names = "--no-open", description = "Only print the link; do not open a browser.")
    private boolean printOnly;

    public ConsoleCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var terminal = context.terminal();
        var swarm = ConsoleSwarm.open(context, where.selection());
        var tables = new SavedTables(context, swarm.selection(), swarm.connection());
        var link = new ConsoleServer(swarm, tables,
                next -> terminal.say("A browser has signed in. The link for another one is " + next)).listen(port)
                .await();
        terminal.say(
                "The console of " + swarm.connection().name() + " runs until you press Ctrl-C. This link works once:");
        terminal.line(link);
        if (!printOnly && terminal.interactive()) {
            open(link);
        }
        tables.resume();
        swarm.keepRunning();
        return ExitCode.OK;
    }

    private void open(String link) {
        try {
            new ProcessBuilder(System.getProperty("os.name").startsWith("Mac") ? "open" : "xdg-open", link)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            context.terminal().say("No browser could be started. Please open the link yourself.");
        }
    }
}
