package io.claudeflow.swarm.cli.task.table;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The file for the table of a task, for each command that waits for one. */
public final class OutputOption {
    @Option(names = {"-o",
        "--output"}, paramLabel = "FILE", description = "Wait, and write the table of the items to this .csv, .xlsx or .jsonl file; - prints it.")
    public @Nullable String file;

    /** The file as it was typed; null if the option was not given. */
    public @Nullable Path path() {
        return file == null ? null : Path.of(file);
    }
}
