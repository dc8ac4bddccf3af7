package io.claudeflow.swarm.cli;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.process.HeapTrimmer;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.ProcessEnd;
import io.claudeflow.swarm.kit.log.LineConfigurator;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/** Entry point of the process. */
public final class Main {
    /** Commands with shutdown hooks to run. */
    private static final Set<String> ENDING = Set.of("up", "train");

    /** The commands that may work for hours, with the bytes of heap that a short job stays below. */
    private static final Map<String, Long> TRIMMED = Map.of("up", 384L << 20, "extract", 128L << 20, "task",
            128L << 20);

    /** The selector provider of each operating system. */
    private static final Map<String, String> SELECTORS = Map.of("Linux", "sun.nio.ch.EPollSelectorProvider", "Mac OS X",
            "sun.nio.ch.KQueueSelectorProvider");

    private Main() {}

    public static void main(String[] arguments) {
        // Output is for people: libraries log to the pods' logs, or nowhere.
        if (System.getProperty(LineConfigurator.APPENDER) == null) {
            System.setProperty(LineConfigurator.APPENDER, "none");
        }
        // Otherwise Java would search all jars for a provider.
        var selectors = SELECTORS.get(System.getProperty("os.name"));
        if (selectors != null) {
            System.setProperty("java.nio.channels.spi.SelectorProvider", selectors);
        }
        var variables = System.getenv();
        var shell = new CommandContext(Terminal.ofProcess(variables), variables, Path.of("").toAbsolutePath());
        if (arguments.length > 0 && TRIMMED.containsKey(arguments[0])) {
            HeapTrimmer.start(TRIMMED.get(arguments[0]));
        }
        ProcessEnd.install();
        int exit = Cli.run(shell, arguments);
        ProcessEnd.finish();
        if (arguments.length > 0 && ENDING.contains(arguments[0])) {
            System.exit(exit);
        }
        // System.exit first searches all jars for a logger, which takes longer than most commands.
        Runtime.getRuntime().halt(exit);
    }
}
