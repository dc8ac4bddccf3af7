package io.claudeflow.swarm.cli;

import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Groups the options in the help of {@code swarm task submit} by their purpose. An option that is in no group is not shown. */
final class SubmitHelp {
    /** @param example the arguments of a command that uses the group */
    record Group(String heading, String example, List<String> options) {}

    static final List<Group> GROUPS = List.of(
            new Group("Run a script", "--wait --param depth=2 --timeout 10m count.sh",
                    List.of("--wait", "--wait-timeout", "--name", "--label", "--param", "--timeout", "--retries",
                            "--on-exit", "--from", "--help")),
            new Group("Ask a language model", "--wait --input . --tool files --prompt 'What does this project do?'",
                    List.of("--prompt", "--model", "--stdin", "--answer", "--tool", "--approve", "--turns", "--tokens",
                            "--max-cost", "--flex")),
            new Group("Give it files and dependencies",
                    "--wait --input . --setup 'npm ci' --artifact dist -- npm run build",
                    List.of("--input", "--artifact", "--setup", "--borrow", "--borrow-path", "--env", "--sandbox",
                            "--network")),
            new Group("Get a checked patch, as 'swarm fix' does",
                    "--wait --input . --tool shell --in-turn --check 'pytest -q' --prompt 'Fix it.'",
                    List.of("--in-turn", "--candidates", "--check", "--parts", "--repairs", "--protect",
                            "--require-proof", "--no-patch-review", "--no-baseline")),
            new Group("Work on repositories, issues and pull requests",
                    "--repo https://github.com/acme/shop --pull-request --tool shell --prompt - < issue.md",
                    List.of("--repo", "--repos", "--token-env", "--pull-request", "--author", "--issue-label",
                            "--maintainer", "--reviews", "--review-branch", "--review-logs")),
            new Group("Run once for each document or row, as 'swarm extract' does",
                    "--input invoices --each '**/*.pdf' --sample 5 --prompt 'Who has to pay?'",
                    List.of("--each", "--rows", "--sheet", "--item", "--sample", "--reuse", "--failed", "--parallelism",
                            "--isolate", "--raw", "--cut")),
            new Group("Get the answers as a table",
                    "--rows letters.csv --prompt 'Who has to pay?' --sources --output payers.xlsx",
                    List.of("--output", "--explode", "--sources", "--combine")),
            new Group("Choose where it runs", "--type coder --priority high count.sh",
                    List.of("--type", "--capability", "--specialization", "--priority", "--execution", "--swarm",
                            "--data-dir", "--kubeconfig", "--namespace", "--cluster")));

    private SubmitHelp() {}

    static CommandLine of(Object command) {
        var line = new CommandLine(command);
        // Unlike a job, this command connects no model.
        var model = line.getCommandSpec().findOption("--model");
        line.getCommandSpec()
                .remove(model)
                .addOption(model.toBuilder()
                        .paramLabel("NAME")
                        .description(
                                "One of the swarm's models. May be repeated, the cheapest first, for candidates that take turns; other steps use the last. Default: the swarm's.")
                        .build());
        line.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING);
        line.getHelpSectionMap()
                .put(UsageMessageSpec.SECTION_KEY_OPTION_LIST,
                        help -> GROUPS.stream().map(group -> section(group, help)).collect(Collectors.joining()));
        return line;
    }

    private static String section(Group group, Help help) {
        var layout = help.createDefaultLayout();
        layout.addOptions(group.options().stream().map(help.commandSpec()::findOption).toList(),
                help.parameterLabelRenderer());
        return "\n" + group.heading() + ":\n  $ swarm task submit " + group.example() + "\n" + layout;
    }
}
