package io.claudeflow.swarm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Compares docs/reference/cli.md with the commands. Run with {@code -Dswarm.docs=write} to write the page. */
class ReferencePageTest {
    private static final Path PAGE = Path.of("../docs/reference/cli.md");
    /** Options of most commands, which the page describes once. */
    private static final List<String> SHARED = List.of("--swarm", "--data-dir", "--kubeconfig", "--namespace",
            "--cluster");

    @Test
    void thePageSaysWhatTheProgramDoes() throws IOException {
        var page = page();
        if ("write".equals(System.getProperty("swarm.docs"))) {
            Files.writeString(PAGE, page);
        }
        assertEquals(page, Files.readString(PAGE),
                "write it anew with: mvn -Dtest=ReferencePageTest -Dswarm.docs=write test");
    }

    private static String page() throws IOException {
        var root = Cli.commandLine(new CapturedShell(Path.of(""), Map.of()).context());
        var commands = new StringBuilder();
        try (var template = Objects.requireNonNull(ReferencePageTest.class.getResourceAsStream("reference.md"))) {
            var page = new String(template.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("HELP", root.getUsageMessage(Ansi.OFF))
                    .replace("SHARED", shared(Objects.requireNonNull(root.getSubcommands().get("topology"))));
            root.getSubcommands()
                    .values()
                    .stream()
                    .filter(command -> !command.getCommandSpec().usageMessage().hidden())
                    .forEach(command -> commands.append("\n## ")
                            .append(command.getCommandSpec().qualifiedName())
                            .append("\n\n```text\n")
                            .append(block(command))
                            .append("```\n"));
            return page.replace("COMMANDS", commands);
        }
    }

    /** The shared options, from a command that has all of them. */
    private static String shared(CommandLine command) {
        var only = CommandSpec.create();
        SHARED.forEach(name -> only.addOption(OptionSpec.builder(command.getCommandSpec().findOption(name)).build()));
        only.usageMessage().width(command.getUsageHelpWidth()).sortOptions(false);
        return new CommandLine.Help(only, CommandLine.Help.defaultColorScheme(Ansi.OFF)).optionList();
    }

    /** The section of a command, or of all its subcommands. */
    private static String block(CommandLine command) {
        if (!command.getSubcommands().isEmpty()) {
            return command.getSubcommands()
                    .entrySet()
                    .stream()
                    .filter(below -> below.getKey().equals(below.getValue().getCommandName()))
                    .map(below -> block(below.getValue()))
                    .collect(Collectors.joining("\n"));
        }
        var spec = command.getCommandSpec();
        spec.options().stream().filter(ReferencePageTest::isSaidOnce).toList().forEach(option -> {
            spec.remove(option);
            spec.addOption(OptionSpec.builder(option).hidden(true).build());
        });
        spec.usageMessage()
                .synopsisHeading("")
                .descriptionHeading("")
                .parameterListHeading("")
                .optionListHeading("")
                .exitCodeListHeading("")
                .exitCodeList(Map.of());
        return command.getUsageMessage(Ansi.OFF).stripTrailing().replace("\n       swarm ", "\nswarm ") + "\n";
    }

    private static boolean isSaidOnce(OptionSpec option) {
        return option.usageHelp() || SHARED.contains(option.longestName());
    }
}
