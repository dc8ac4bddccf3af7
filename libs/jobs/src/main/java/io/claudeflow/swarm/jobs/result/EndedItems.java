package io.claudeflow.swarm.jobs.result;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.client.task.TaskView;
import io.claudeflow.swarm.jobs.table.answers.Explode;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.items.Sample;
import io.claudeflow.swarm.jobs.table.marks.UnreadMarks;
import io.claudeflow.swarm.jobs.table.results.DeliveredTable;
import io.claudeflow.swarm.jobs.table.results.RowsToCheck;
import io.claudeflow.swarm.jobs.table.results.TableParts;
import io.claudeflow.swarm.jobs.table.results.TableRecipient;
import io.claudeflow.swarm.jobs.table.results.TaskRuns;
import io.claudeflow.swarm.mesh.agent.ResultFlaws;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The items of a task that has ended, and their table.
 *
 * @param delivered null: no table was written or given to the recipient
 * @param summary the lines about the rows to check, which a task without a table can have too
 */
public record EndedItems(TaskView ended, @Nullable Sample sample, @Nullable TableFile file,
        @Nullable DeliveredTable delivered, List<String> summary) {
    /**
     * Delivers the task's table if the task's result is one. That is the case with a file or a sample, and for a task with rows or an exploded list
     * unless a prompt has combined its items. Blocks.
     */
    public static EndedItems deliver(TaskFollower follower, TaskView ended, @Nullable Sample sample,
            @Nullable TableFile file, TableRecipient recipient) throws InterruptedException {
        boolean combines = ended.hasOwnStep();
        boolean asked = file != null || sample != null || !combines && Explode.of(ended.resource()).given();
        boolean needed = asked || ended.hasSources() || !combines && ended.hasUploadedItems();
        if (!needed || !ended.status().result().hasSubtasks()) {
            return new EndedItems(ended, sample, file, null, List.of());
        }
        var task = follower.task.get();
        var results = TableParts.whole(follower.api, task, Map.of(), file, follower.listener);
        var runs = results.runs();
        if ((combines || !asked && results.columns().isEmpty()) && TaskRuns.hasCorrections(runs)) {
            follower.warn(List.of((combines
                    ? "the combined answer lacks the corrections, because no model gets them"
                    : "the printed result lacks the corrections") + "; they are in the table of the items"));
        }
        var table = results.table(warning -> follower.warn(List.of(warning)));
        RowsToCheck.outdated(ended.status().warnings(), runs).forEach(follower::suppress);
        if (!asked && (combines || results.columns().isEmpty())) {
            var toRetry = RowsToCheck.taskToRetry(table, runs, ended.name()) + follower.selection(ended);
            return new EndedItems(ended, null, null, null, RowsToCheck.summary(table, toRetry, null));
        }
        var delivered = DeliveredTable.of(follower.api, task, results, table, file, recipient, follower.listener);
        // The table has the whole results, so the warning that their combination is cut does not apply.
        follower.suppress(ResultFlaws.RESULT_CUT);
        return new EndedItems(ended, sample, file, delivered, delivered.summary());
    }

    /** The runs in the delivered table; empty if there is no table. */
    public List<JsonNode> runs() {
        return delivered == null ? List.of() : delivered.runs();
    }

    /** Says how to repeat the failed items or to get a table, and what a sample predicts for all items. */
    public void sayNextSteps(TaskFollower follower) {
        var listener = follower.listener;
        var selection = follower.selection(ended);
        if (file != null && sample == null && runs().stream().anyMatch(EndedItems::canBeRepeated)) {
            listener.say("To repeat what has failed, and write the table again: " + command("retry", ended.name(), file)
                    + selection);
        }
        if (file != null && runs().isEmpty()) {
            listener.warn(file.path() + " was not written, because the task has no items that have run");
        }
        if (runs().isEmpty() && ended.hasItems()) {
            listener.say("For a table of its items: swarm task items " + ended.name() + " -o csv" + selection);
        }
        if (sample != null) {
            sample.projection(ended.status(), runs()).forEach(listener::say);
        }
    }

    private static boolean canBeRepeated(JsonNode run) {
        return !run.path("phase").asText().equals("Completed") && !UnreadMarks.isCut(run)
                && !run.path("message").asText().contains(ResultFlaws.LIST_TOO_LONG);
    }

    /** The exit code of the task, which also reports a failure if the table lacks an answer that the task has. */
    public int exitCode() {
        int ofTask = TaskEnd.of(ended).orElseThrow().exitCode();
        return ofTask == ExitCode.OK && runs().stream().anyMatch(UnreadMarks::isCut) ? ExitCode.FAILED : ofTask;
    }

    /** Returns the text of a {@code swarm task} command that writes the table of a task to the file. */
    public static String command(String verb, String task, TableFile file) {
        return "swarm task " + verb + " " + task + " --output '" + file.path().toString().replace("'", "'\\''") + "'";
    }

    /** Returns the hint for a wait that has failed, for {@link TaskFollower#await}. */
    public static String howToGetLater(String task, TableFile file) {
        return "To get its table later: " + command("wait", task, file);
    }
}
