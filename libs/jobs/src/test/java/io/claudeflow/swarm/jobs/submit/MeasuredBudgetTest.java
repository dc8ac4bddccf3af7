package io.claudeflow.swarm.jobs.submit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.mesh.llm.DefaultBudget;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MeasuredBudgetTest {
    private static long budget(int count, String text, boolean files, String prompt, @Nullable JsonNode schema) {
        return MeasuredBudget.of(1,
                Collections.nCopies(count, FileVersion.of(text.getBytes(StandardCharsets.UTF_8))).stream(),
                DefaultBudget.Item.of(files, false), prompt, schema);
    }

    @Test
    void shortItemsGetAFixedShare() {
        assertEquals(1_000_000, budget(3, "Total 5.00", true, "Extract.", null));
        assertEquals(5_000_000, budget(100, "Total 5.00", true, "Extract.", null));
        assertEquals(5_000_000, budget(1_000, "Total 5.00", false, "Extract.", null));
    }

    @Test
    void twentyLongContractsFitTwice() {
        // The sentence has ten tokens.
        long budget = budget(20, "The parties agree to keep these terms strictly secret. ".repeat(9_700), true, "",
                null);

        assertTrue(budget > 2 * 20 * 97_000 && budget < 5 * 20 * 97_000, String.valueOf(budget));
    }

    @Test
    void aListFitsWithAnAnswerOfThreeTimesItsLength() {
        var schema = JsonNodeFactory.instance.objectNode();
        schema.withObject("/properties/lines").putArray("type").add("array").add("null");

        // The line has 20 tokens if each digit is one.
        assertTrue(budget(5, "2030-01-31 Rent 1250.00\n".repeat(3_000), true, "", schema) >= 2.5 * 4 * 5 * 3_000 * 20);
    }

    @Test
    void aLongPromptCountsForEachRow() {
        assertTrue(budget(1_000, "a row", false, "word ".repeat(8_000), null) > 1_000 * 8_000);
    }

    @Test
    void aHugeFileDoesNotLiftTheLimit() {
        assertEquals(1_500_000, budget(1, "1234567 ".repeat(1_000_000), true, "", null));
    }
}
