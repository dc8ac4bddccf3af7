package io.claudeflow.swarm.cli;

import java.util.List;
import picocli.CommandLine;

/** Assembles a command that only has subcommands. */
final class CommandGroup {
    private CommandGroup() {}

    /**
     * @param methods an object whose annotated methods are the small commands
     * @param order the names of all commands in the order of the help, because picocli sorts methods by their names
     * @param others the commands that have a class of their own
     */
    static CommandLine of(Object methods, List<String> order, Object... others) {
        var group = new CommandLine(methods);
        for (var command : others) {
            group.addSubcommand(command);
        }
        order.forEach(name -> group.addSubcommand(name, group.getCommandSpec().removeSubcommand(name)));
        return group;
    }
}
