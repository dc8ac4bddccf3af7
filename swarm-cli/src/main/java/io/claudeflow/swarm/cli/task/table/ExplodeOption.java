package io.claudeflow.swarm.cli.task.table;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The list whose elements become the rows of a table, for a new task and for {@code swarm task items}. */
public final class ExplodeOption {
    @Option(names = "--explode", paramLabel = "FIELD", description = "One row for each element of this array of the answers, which may be a path such as orders.lines; . if the answer is the array, and '' for one row for each item. A task remembers the choice with which it was submitted.")
    public @Nullable String explode;
}
