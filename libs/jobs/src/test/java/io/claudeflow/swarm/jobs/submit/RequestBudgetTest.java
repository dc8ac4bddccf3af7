package io.claudeflow.swarm.jobs.submit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.jobs.models.ModelPrices;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestBudgetTest {
    private static String describe(@Nullable Long tokens, @Nullable BigDecimal maxCost, ModelPrices prices) {
        var request = TaskRequest.ofJob("fix", "Fix it.", tokens);
        request.defaultCost = BigDecimal.valueOf(3);
        request.model.maxCost = maxCost;
        return RequestBudget.describe(new RequestBudget(request.build(), 1_000).with(prices), prices);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # --tokens, --max-cost, in dollars, a model without a price, paid models
              |     | true  |   | 1 | $3.00; --max-cost changes it
              |     | true  | m | 1 | 1,000 tokens; --tokens changes it
              |     | true  |   | 0 | 1,000 tokens; --tokens changes it
              |     | false |   | 1 | 1,000 tokens; --tokens changes it
            7 |     | true  |   | 1 | 7 tokens; --tokens changes it
              | 0.5 | true  |   | 1 | $0.50; --max-cost changes it
              | 0.5 | false |   | 1 | 0.50; --max-cost changes it
              | 0.5 | true  |   | 0 | $0.50 and 1,000 tokens; --max-cost and --tokens change it
            7 | 0.5 | true  |   | 1 | $0.50 and 7 tokens; --max-cost and --tokens change it
            """)
    void theDefaultIsInDollarsOnlyWhereThatLimitsTheTask(@Nullable Long tokens, @Nullable BigDecimal maxCost,
            boolean inDollars, @Nullable String unpriced, int paid, String expected) {
        assertEquals("budget: " + expected,
                describe(tokens, maxCost,
                        new ModelPrices(inDollars, unpriced == null ? List.of() : List.of(unpriced), paid)));
    }

    @Test
    void aLimitOnTheCostNeedsEveryPrice() {
        var refusal = assertThrows(SwarmException.class,
                () -> describe(7L, BigDecimal.ONE, new ModelPrices(true, List.of("mine"), 1)));
        assertTrue(String.valueOf(refusal.getMessage()).matches(".*price of mine.*--price.*"), refusal::toString);
    }
}
