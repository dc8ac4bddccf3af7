package io.claudeflow.swarm.cli.process;

import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;

/**
 * Environment of a command, read from the process once in {@code Main}.
 *
 * @param terminal output streams
 * @param variables copy of the environment variables
 * @param directory working directory, absolute
 */
public record CommandContext(Terminal terminal, Map<String, String> variables, Path directory) implements Caller {
    public CommandContext {
        variables = Map.copyOf(variables);
    }

    @Override
    public Listener listener() {
        return terminal;
    }

    @Override
    public InputStream input() {
        return System.in;
    }
}
