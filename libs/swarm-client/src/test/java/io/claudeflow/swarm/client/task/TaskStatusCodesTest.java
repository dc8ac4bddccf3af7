package io.claudeflow.swarm.client.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.mesh.codes.TaskCodes;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskStatusCodesTest {
    private static TaskStatus status(String phase, String message, String... codes) {
        var json = JsonNodeFactory.instance.objectNode().put("phase", phase).put("message", message);
        Stream.of(codes).forEach(json.putArray("codes")::add);
        return TaskStatus.ofHttp(json);
    }

    @Test
    void aStopForAMissingDependencyIsKnownByItsCodeOrByTheReleasedSentence() {
        assertTrue(status("Failed", "any words", TaskCodes.CHECK_LACKS_DEPENDENCY).stoppedAsMissing());
        assertTrue(status("Failed",
                "no candidate has run; the check names something hidden or missing, and consensus.stopIfMissing is set")
                .stoppedAsMissing());
        assertFalse(status("Failed", "any words").stoppedAsMissing());
    }

    @Test
    void aWaitIsKnownByItsCode() {
        assertTrue(status("Running", "any words", TaskCodes.WAITING_FOR_SERVICE).waitsForService());
        assertFalse(status("Running", "any words").waitsForService());
    }

    /** Releases have stored these texts, so they never change. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            KeyRefused  | the call of the model ended with status 401: no
            KeyRefused  | no; check the key in llm.secretRef, and store the right one
            BudgetSpent | 1 of 2 rows failed (2); row 2 failed: the task's budget of 10 tokens is spent (12 were used)
            BudgetSpent | the swarm's budget of 5 tokens is spent; raise spec.budget.tokens of the SwarmCluster
            """)
    void aStoredMessageGetsItsCode(String code, String message) {
        assertEquals(Set.of(code), status("Failed", message).codes());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            TaskTokens | the task's budget of 10 tokens is spent (12 were used); raise its budget.tokens
            TaskCost   | the task's budget of $3.00 is spent (the calls have cost $3.10); raise its budget.cost
            ""         | the swarm's budget of 5 tokens is spent; raise spec.budget.tokens of the SwarmCluster
            """)
    void aStoredRunGetsItsSpentBudget(String budget, String message) {
        assertEquals(budget, ReleasedStatus.spentBudget(message));
    }
}
