package io.claudeflow.swarm.jobs.extract;

import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.jobs.table.results.DeliveredTable;
import org.jspecify.annotations.Nullable;

/** How an {@link ExtractJob} has ended. */
public sealed interface ExtractOutcome {
    /** The exit code of {@code swarm extract}. */
    int exitCode();

    /** A job whose tasks have ended. For a table of several tasks, the task is the first of them, and the status describes them all. */
    sealed interface Ended extends ExtractOutcome {
        NamedTask task();

        TaskStatus status();
    }

    /** Every item has its answer in the table. Rows may still be to check. */
    record Complete(NamedTask task, TaskStatus status, DeliveredTable delivered) implements Ended {
        @Override
        public int exitCode() {
            return ExitCode.OK;
        }
    }

    /** Some items have failed or have not run. The table has their errors, and the answers of the other items. */
    record Incomplete(NamedTask task, TaskStatus status, DeliveredTable delivered, int exitCode) implements Ended {}

    /** The task has ended before any item has run. The status says why. */
    record NoTable(NamedTask task, TaskStatus status, int exitCode) implements Ended {}

    /** The person has not agreed to run all items. The exit code is that of the sample, if one has run. */
    record Declined(int exitCode) implements ExtractOutcome {}

    /** @param delivered null if no item has run */
    static Ended of(NamedTask task, TaskStatus status, @Nullable DeliveredTable delivered, int exitCode) {
        if (delivered == null) {
            return new NoTable(task, status, exitCode);
        }
        return exitCode == ExitCode.OK
                ? new Complete(task, status, delivered)
                : new Incomplete(task, status, delivered, exitCode);
    }
}
