package io.claudeflow.swarm.jobs.table.results;

import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.jobs.table.answers.Explode;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Asks for the table of a task that exists, as {@code swarm task items} does.
 *
 * @param query the parameters {@code subtask} and {@code phase} that select the runs; empty: the table has all runs
 * @param explode null: the table has the form with which the task was submitted
 * @param file null: the recipient gets the table
 */
public record TableExport(Map<String, String> query, @Nullable String explode, @Nullable TableFile file) {
    /** Delivers the table, and tells the listener which rows are to check. Blocks. */
    public void deliver(KubeApi api, NamedTask task, TableRecipient recipient, Listener listener)
            throws InterruptedException {
        var results = TableParts.whole(api, task, query, file, listener);
        var table = (explode == null ? results : results.exploded(new Explode(explode))).table(listener::warn);
        var selection = api.selection(task.swarm().namespace());
        boolean moreToCheck = file != null
                && file.write(table, WorkbookRuns.storeState(results.runs()), task.name() + selection, listener);
        boolean stored = file != null || recipient.take(table, task.name() + selection);
        if (stored && query.isEmpty()) {
            Jobs.markCollected(api, task, JobLabel.EXTRACT);
        }
        // A retry would replace the file with all rows, in the form that the task was submitted with.
        var fileOfRetry = explode == null && query.isEmpty() ? file : null;
        if (explode == null && query.isEmpty()) {
            RowsToCheck.note(api, task, table);
        }
        RowsToCheck
                .summary(table, RowsToCheck.taskToRetry(table, results.runs(), task.name()) + selection, fileOfRetry,
                        moreToCheck)
                .forEach(listener::say);
    }
}
