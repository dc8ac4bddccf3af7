package io.claudeflow.swarm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Member;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** An option that a job shares with a command for tasks has one declaration, in a mixin. */
class OptionDeclarationsTest {
    /**
     * These options of {@code swarm extract} have only their name in common with an option of the command before them. Its --each and --rows are
     * flags, and the others take a pattern and a file. The --output of {@code task items} also takes the name of a format.
     */
    private static final Set<String> NAMESAKES = Set.of("extract, submit: --each", "extract, submit: --rows",
            "extract, items: --output");

    @Test
    void theJobsDeclareNoOptionOfSubmitOrItemsAgain() {
        var commands = Cli.commandLine(new CapturedShell(Path.of(""), Map.of()).context()).getCommandSpec();
        var declaredTwice = new TreeSet<String>();
        for (var job : List.of("fix", "extract")) {
            for (var verb : List.of("submit", "items")) {
                var other = below(below(commands, "task"), verb);
                for (var option : below(commands, job).options()) {
                    var same = other.findOption(option.longestName());
                    if (same != null && !declaration(same).equals(declaration(option))) {
                        declaredTwice.add(job + ", " + verb + ": " + option.longestName());
                    }
                }
            }
        }
        assertEquals(new TreeSet<>(NAMESAKES), declaredTwice);
    }

    private static CommandSpec below(CommandSpec command, String name) {
        return Objects.requireNonNull(command.subcommands().get(name)).getCommandSpec();
    }

    /** The field or the method that has the annotation. */
    private static Member declaration(OptionSpec option) {
        return (Member) option.userObject();
    }
}
