package io.claudeflow.swarm.jobs.saved;

import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.task.UsageCost;
import io.claudeflow.swarm.jobs.table.items.Sample;
import io.claudeflow.swarm.mesh.llm.Costs;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a page shows of a saved table beside its rows. The texts are for people.
 *
 * @param state {@code draft}, {@code sampling}, {@code sampled}, {@code running}, {@code stopped}, {@code failed} or {@code done}
 * @param toCheck the marks that the review shows, after the corrections
 * @param cost what all batches have cost; empty: no call had a price
 * @param projectedCost what the waiting documents would cost; empty: that is not known
 * @param updated in RFC 3339
 * @param budgetSpent whether the table has stopped because the budget of its batch is spent
 * @param fixed whether the fields and the prompt can no longer change
 * @param tasks the names of the tasks whose rows the table has
 */
public record TableSummary(String id, String name, String fields, String prompt, String model, String state,
        String message, int documents, int waiting, int answered, int failed, long toCheck, String cost,
        String projectedCost, String updated, boolean budgetSpent, boolean fixed, List<String> tasks) {

    static TableSummary of(TableFolder folder, long toCheck, boolean swarmIsAway) {
        var updated = folder.updated().toString();
        // The state is read first, so that a table which has ended has all its answers.
        var table = folder.state();
        var documents = folder.read(DocumentLog::documents);
        int waiting = (int) documents.stream().filter(Document::waits).count();
        int failed = (int) documents.stream().filter(one -> one.progress() == Document.Progress.FAILED).count();
        int answered = documents.size() - waiting - failed;
        var state = state(table.phase, waiting, answered, failed);
        boolean budgetSpent = table.phase == TableState.Phase.BUDGET_SPENT && waiting > 0;
        var message = switch (state) {
            case "sampling", "running" -> swarmIsAway
                    ? "The swarm does not answer. Nothing is lost, and the table waits for it."
                    : table.phase == TableState.Phase.STOPPING ? "The table is stopping." : "";
            case "stopped" -> budgetSpent ? budget(table) : "The table was stopped. Its rows so far are kept.";
            default -> table.phase == TableState.Phase.FAILED
                    ? table.failure
                    : failed == 0 ? "" : Phrases.counted(failed, "document") + " could not be read.";
        };
        var projected = waiting == 0 || table.measuredDocuments == 0
                ? ""
                : Sample.cost(UsageCost.of(table.measuredUsage), (double) waiting / table.measuredDocuments).orElse("");
        return new TableSummary(folder.id(), table.name, table.fields, table.prompt, String.join(", ", table.models),
                state, message, documents.size(), waiting, answered, failed, toCheck,
                table.cost().brief().or(table.cost()::sum).orElse(""), projected, updated, budgetSpent,
                folder.read(DocumentLog::isFixed),
                Stream.concat(Stream.of(table.origin).filter(one -> !one.isEmpty()), table.ownTasks().stream())
                        .toList());
    }

    private static String state(TableState.Phase phase, int waiting, int answered, int failed) {
        var settled = answered > 0 ? "done" : failed > 0 ? "failed" : "draft";
        return switch (phase) {
            case SAMPLING -> "sampling";
            case RUNNING, STOPPING -> "running";
            case FAILED -> "failed";
            case STOPPED, BUDGET_SPENT -> waiting > 0 ? "stopped" : settled;
            case SAMPLED -> waiting > 0 && answered > 0 ? "sampled" : settled;
            case IDLE -> waiting > 0 ? "draft" : settled;
        };
    }

    private static String budget(TableState table) {
        return table.maxCost == null
                ? "The budget of this run is spent. Its rows are kept. Go on to give the remaining documents a new budget."
                : "The cost limit of " + Costs.amount(table.maxCost, table.cost().basis().currency())
                        + " is reached. The rows so far are kept. Set a new limit to go on with the remaining documents.";
    }
}
