package io.claudeflow.swarm.cli.job;

import io.claudeflow.swarm.cli.job.JobHelp.Shown;
import java.util.List;
import picocli.CommandLine;

/** The options in the help of {@code swarm extract}. */
public final class ExtractHelp {
    private ExtractHelp() {}

    public static CommandLine of(ExtractCommand command) {
        return JobHelp.of(command, List.of(
                new Shown("--fields"),
                new Shown("--prompt", "A question or instructions for each item; - reads standard input."),
                new Shown("--output", "A .xlsx, .csv or .jsonl file. Default: columns, and CSV in a pipe."),
                new Shown("--answer", "A whole JSON Schema, instead of --fields."),
                new Shown("--explode",
                        "The list whose elements become rows, or a path such as orders.lines. Default: the first in --fields."),
                new Shown("--rule"),
                new Shown("--drop-rule"),
                new Shown("--split"),
                new Shown("--each"),
                new Shown("--rows"),
                new Shown("--sheet", "The sheet with the rows. It is needed if several sheets have rows."),
                new Shown("--sources",
                        "Mark values that are not in their item. Default: on for the fields of documents."),
                new Shown("--max-cost", "What the calls may cost. It replaces the default of --tokens."),
                new Shown("--tokens", "The budget in tokens. The default is printed at the start."),
                new Shown("--flex"),
                new Shown("--yes"),
                new Shown("--model"),
                new Shown("--endpoint"),
                new Shown("--key-env"),
                new Shown("--context"),
                JobHelp.SWARM,
                new Shown("--report"),
                new Shown("--dry-run")));
    }
}
