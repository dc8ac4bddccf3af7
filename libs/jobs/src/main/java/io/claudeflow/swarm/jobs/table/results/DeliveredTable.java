package io.claudeflow.swarm.jobs.table.results;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.layout.ItemResults;
import io.claudeflow.swarm.tables.book.TableRules;
import io.claudeflow.swarm.tables.table.OutputTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A table that was written to its file, or given to a {@link TableRecipient}.
 *
 * @param runs the runs that the table shows
 * @param rules the rules with which its sums were checked
 * @param summary the lines about the rows to check
 */
public record DeliveredTable(List<JsonNode> runs, OutputTable table, TableRules rules, List<String> summary) {
    /**
     * Delivers the whole table of a task, and lets the task's job expire if the table is then stored outside the swarm. Blocks.
     *
     * @param file null or standard output: the recipient gets the table
     */
    public static DeliveredTable of(KubeApi api, NamedTask task, ItemResults results, OutputTable table,
            @Nullable TableFile file, TableRecipient recipient, Listener listener) {
        var runs = results.runs();
        var selection = api.selection(task.swarm().namespace());
        boolean moreToCheck = false;
        boolean stored = true;
        if (file == null || file.isStandardOutput()) {
            stored = recipient.take(table, task.name() + selection);
        } else {
            moreToCheck = file.write(table, WorkbookRuns.storeState(runs), task.name() + selection, listener);
        }
        if (stored) {
            Jobs.markCollected(api, task, JobLabel.EXTRACT);
        }
        RowsToCheck.note(api, task, table);
        return new DeliveredTable(runs, table, results.sums().applied(), RowsToCheck.summary(table,
                RowsToCheck.taskToRetry(table, runs, task.name()) + selection, file, moreToCheck));
    }
}
