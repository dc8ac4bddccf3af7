package io.claudeflow.swarm.jobs.table.results;

import io.claudeflow.swarm.tables.table.OutputTable;

/** Gets a table that goes to no file. The command prints such a table. */
@FunctionalInterface
public interface TableRecipient {
    /** Ignores the table, for a caller that takes it from the result of its call. */
    TableRecipient NONE = (_, _) -> false;

    /**
     * Returns whether the whole table is now stored outside the swarm, so that its job may expire. A table that was only shown is not stored.
     *
     * @param task the name of the table's task with the options that select its swarm, for hints
     */
    boolean take(OutputTable table, String task);
}
