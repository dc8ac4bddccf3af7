package io.claudeflow.swarm.cli;

import java.util.Map;
import java.util.Optional;

/** What to do in place of an option of {@code swarm task submit}, or of the other job, that a job lacks. */
final class JobHints {
    private static final String WAITS = "it always waits, so leave that out";
    private static final String NO_COMMANDS = "it runs no commands, so leave that out; for the provider's key, use --key-env NAME";
    private static final Map<String, Map<String, String>> ADVICE = Map.of("swarm fix",
            Map.of("--wait", WAITS, "-w", WAITS,
                    "--input", "it works on the current folder, so change to the project's folder first",
                    "--check", "give the check as its argument, as in: swarm fix 'pytest -q'",
                    "--tool", "its models always have a shell, so leave that out",
                    "--output", "it prints the patch, so save that with: > FILE",
                    "-o", "it prints the patch, so save that with: > FILE",
                    "--param", "to give the check a variable, export it, and add --env NAME",
                    "--yes", "--apply writes the patch without a question",
                    "-y", "--apply writes the patch without a question"),
            "swarm extract",
            Map.of("--wait", WAITS, "-w", WAITS,
                    "--input",
                    "give the files and folders as its arguments, as in: swarm extract invoices/ --fields payer",
                    "--env", NO_COMMANDS,
                    "--reuse", "it always keeps its answers and reuses them, so leave that out",
                    "--failed", "the same command again pays only for the items that are new or have failed",
                    "--stdin", "--prompt - reads the prompt from standard input",
                    "--sample", "name only a few files; with more than 100 items, a terminal gets a sample first"));

    private JobHints() {}

    /** Empty for other commands and for unknown options. */
    static Optional<String> of(String command, String word) {
        var option = word.replaceFirst("(?s)=.*", "");
        return Optional.ofNullable(ADVICE.get(command))
                .flatMap(advice -> Optional.ofNullable(advice.get(option)).or(() -> ofSubmit(option)))
                .map(advice -> command + " has no option " + option + "; " + advice);
    }

    private static Optional<String> ofSubmit(String option) {
        return SubmitHelp.GROUPS.stream().anyMatch(group -> group.options().contains(option))
                ? Optional.of("swarm task submit has it, and its --help shows how to do the same work there")
                : Optional.empty();
    }
}
