package io.claudeflow.swarm.cli;

import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Options and help layout of every command. */
@Command(usageHelpAutoWidth = false, usageHelpWidth = 110, synopsisHeading = "Usage: ", descriptionHeading = "%n", parameterListHeading = "%nParameters:%n", optionListHeading = "%nOptions:%n", commandListHeading = "%nCommands:%n", exitCodeListHeading = "%nExit codes:%n", exitCodeList = {
    "0:done", "1:failed", "2:the command line or a file is wrong",
    "3:no API server answers (usually: no local swarm is running)", "4:not found",
    "5:timed out", "130:interrupted by Ctrl-C"})
final class CommonOptions {
    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
    boolean help;

    /** Gives them to all commands below that one. */
    static void addBelow(CommandLine group) {
        for (var command : Set.copyOf(group.getSubcommands().values())) {
            addBelow(command.addMixin("common", new CommonOptions()));
        }
    }
}
