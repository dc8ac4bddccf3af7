package io.claudeflow.swarm.operator.mesh.feedback;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.operator.TestTasks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogQuotesTest {
    private static LogQuotes quotes(String parameters) {
        var task = new SwarmTask();
        task.setSpec(TestTasks.spec("task: x", "parameters: {" + parameters + "}"));
        task.setStatus(TestTasks.status("result: Done.", ""));
        return new LogQuotes(task);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            It says "Error: cannot open the ledger at db7.corp.example".  | It says "[…]".
            It **Cannot** `open`<N>> the ledger, so I stopped.            | It **[…], so I stopped.
            {"log": "a\\ncannot open the ledger\\nb"}                     | {"log": "a\\n[…]\\nb"}
            Then came: Segmentation fault!                                | Then came: […]!
            I cannot reach db7.corp.example.                              | I cannot reach […].
            I changed tests/cart_v2.py, and the ledger is OK.             | I changed tests/cart_v2.py, and the ledger is OK.
            """)
    void aQuoteIsFoundInAnyFormAndTheModelsOwnWordsStay(String said, String published) {
        var quotes = quotes("""
                pull_request_diff: '+++ tests/cart_v2.py', pull_request_logs:
                  "OK\\ntests/cart_v2.py\\nError: cannot open the ledger at db7.corp.example\\nSegmentation fault\"""");
        assertEquals(published, quotes.removedFrom(said.replace("<N>", "\n")));
    }

    @Test
    void theSummaryOfAFollowUpIsLeftOutIfItsConversationHasEarlierLogs() {
        assertEquals("Done.", quotes("").result());
        assertTrue(quotes("pull_request_earlier_logs: x").result().startsWith("The summary is left out"));
    }
}
