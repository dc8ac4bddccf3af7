package io.claudeflow.swarm.jobs.saved;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.task.TaskStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class BatchEndTest {
    private static final JsonNode ANSWERED = json("{'item':'a','phase':'Completed'}");
    private static final JsonNode DAMAGED = json("{'item':'b','phase':'Failed','message':'b is damaged'}");
    private static final JsonNode NOT_RUN = json("{'item':'c','phase':'Cancelled'}");

    private final TableState state = new TableState();

    static JsonNode json(String text) {
        try {
            return Json.read(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the items that have failed. */
    private List<String> end(String status, JsonNode... runs) {
        state.phase = TableState.Phase.RUNNING;
        state.task = "extract-1";
        var end = new BatchEnd(TaskStatus.ofHttp(json(status)), json("{'cost':0.5}"), List.of(runs));
        end.applyTo(state);
        assertEquals("", state.task);
        return end.failures().stream().map(run -> run.path("item").asText()).toList();
    }

    @Test
    void everyDocumentOfAJobThatHasRunToItsEndGetsARow() {
        assertEquals(List.of("b", "c"), end("{'phase':'Failed'}", ANSWERED, DAMAGED, NOT_RUN));
        assertEquals(TableState.Phase.RUNNING, state.phase);
        assertEquals(1, state.measuredDocuments);
    }

    @Test
    void aCancellationAndASpentBudgetLeaveTheOtherDocumentsWaiting() {
        assertEquals(List.of("b"), end("{'phase':'Cancelled'}", ANSWERED, DAMAGED, NOT_RUN));
        assertEquals(TableState.Phase.STOPPED, state.phase);

        assertEquals(List.of("b"),
                end("{'phase':'Failed'}", DAMAGED, NOT_RUN,
                        json("{'item':'d','phase':'Failed','spentBudget':'TaskCost'}")));
        assertEquals(TableState.Phase.BUDGET_SPENT, state.phase);
    }

    @Test
    void aFaultOfTheWholeSwarmFailsTheTableAndNoDocument() {
        assertEquals(List.of(), end("{'phase':'Failed','codes':['KeyRefused']}", DAMAGED, NOT_RUN));
        assertTrue(state.failure.contains("refused the key"));

        assertEquals(List.of(),
                end("{'phase':'Failed'}", json("{'item':'d','phase':'Failed','spentBudget':'SwarmTokens'}")));
        assertTrue(state.failure.contains("whole swarm"));

        assertEquals(List.of(), end("{'phase':'Failed','message':'no agent'}"));
        assertEquals(List.of(TableState.Phase.FAILED, "No document was read: no agent"),
                List.of(state.phase, state.failure));
    }

    @Test
    void keptAnswersDoNotLowerTheProjectedCost() {
        end("{'phase':'Completed','reuse':{'reused':1,'ran':0}}", ANSWERED);

        assertEquals(0, state.measuredDocuments);
    }

    @Test
    void allTasksOfABatchShareItsLimit() {
        state.usages.set("last-month", json("{'cost':7}"));
        state.costBefore = state.spent();
        state.maxCost = new BigDecimal("2");
        state.usages.set("before-the-stop", json("{'cost':1.5}"));

        assertEquals(new BigDecimal("0.5"), state.costLeft());
    }
}
