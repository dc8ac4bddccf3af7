package io.claudeflow.swarm.jobs.saved;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.jobs.extract.ExtractOutcome;
import io.claudeflow.swarm.jobs.table.items.Sample;
import io.claudeflow.swarm.mesh.codes.TaskCodes;
import java.util.List;
import java.util.Objects;

/** Decides what the end of a batch's job means for its table. Pure. */
final class BatchEnd {
    private final TaskStatus status;
    private final JsonNode usage;
    private final List<JsonNode> runs;

    /** @param runs empty if the job has ended before any document has run */
    BatchEnd(TaskStatus status, JsonNode usage, List<JsonNode> runs) {
        this.status = status;
        this.usage = usage;
        this.runs = runs;
    }

    static BatchEnd of(ExtractOutcome.Ended ended) {
        return new BatchEnd(ended.status(), AnswerCollector.usage(Objects.requireNonNull(ended.task().resource())),
                switch (ended) {
                    case ExtractOutcome.Complete complete -> complete.delivered().runs();
                    case ExtractOutcome.Incomplete incomplete -> incomplete.delivered().runs();
                    case ExtractOutcome.NoTable _ -> List.of();
                });
    }

    /** The runs of the documents that have failed. A document that a stop, a budget or a refused key has kept from its answer goes on waiting. */
    List<JsonNode> failures() {
        boolean halted = isCancelled() || isOverBudget();
        return has(TaskCodes.KEY_REFUSED)
                ? List.of()
                : runs.stream()
                        .filter(run -> !AnswerCollector.isCompleted(run) && !run.has("spentBudget"))
                        .filter(run -> !halted || run.path("phase").asText().equals("Failed"))
                        .map(BatchEnd::failure)
                        .toList();
    }

    static JsonNode failure(JsonNode run) {
        return JsonNodeFactory.instance.objectNode()
                .put("subtask", Document.SUBTASK)
                .put("item", run.path("item").asText())
                .put("phase", "Failed")
                .put("message", run.path("message").asText("it has no answer"));
    }

    /** Leaves the phase as it is if the batch can go on with its remaining documents. */
    void applyTo(TableState state) {
        state.task = "";
        long paid = Sample.answeredByModel(status, runs);
        if (paid > 0) {
            state.measuredUsage = usage;
            state.measuredDocuments = paid;
        }
        if (isCancelled()) {
            state.phase = TableState.Phase.STOPPED;
        } else if (has(TaskCodes.KEY_REFUSED)) {
            fail(state, "The model's provider has refused the key. Connect the model with a valid key, and go on.");
        } else if (runs.stream().anyMatch(run -> run.path("spentBudget").asText().equals("SwarmTokens"))) {
            fail(state, "The budget of the whole swarm is spent. Go on when its administrator has raised it.");
        } else if (isOverBudget()) {
            state.phase = TableState.Phase.BUDGET_SPENT;
        } else if (runs.isEmpty()) {
            fail(state, "No document was read: " + status.message());
        }
    }

    static void fail(TableState state, String failure) {
        state.phase = TableState.Phase.FAILED;
        state.failure = failure;
    }

    private boolean isCancelled() {
        return status.phase().equals("Cancelled");
    }

    private boolean isOverBudget() {
        return has(TaskCodes.BUDGET_SPENT) || runs.stream().anyMatch(run -> run.has("spentBudget"));
    }

    private boolean has(String code) {
        return status.reason().equals(code) || status.codes().contains(code);
    }
}
