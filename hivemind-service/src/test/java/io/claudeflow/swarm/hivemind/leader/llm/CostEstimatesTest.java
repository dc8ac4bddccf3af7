package io.claudeflow.swarm.hivemind.leader.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.mesh.hivemind.ModelCalls;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.llm.CallQuote;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.math.BigDecimal;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A token of an answer costs 1, and the prompt is free. */
class CostEstimatesTest {
    private static final ModelCalls.Request CALL = new ModelCalls.Request(1, new StepKey("t", "", 1), "a", "p", 0,
            Duration.ZERO, 1, 0, new CallQuote("m", BigDecimal.valueOf(4_096), null,
                    new CallQuote.Output(4_096, 32_000, CallQuote.Output.LOWEST_LIMIT, 1)));

    private final CostEstimates estimates = new CostEstimates();

    private void answer(long limit, long tokens) {
        estimates.learn(CALL, limit, new ModelCalls.End(1, "t", "", new TokenUsage(1, 0, 0, tokens), 0, "m",
                BigDecimal.valueOf(tokens), false, null));
    }

    @Test
    void theFirstCallLeavesRoomOnlyIfOthersWait() {
        assertEquals(new CostEstimates.Fits(10_000, 10_000), estimates.fit(CALL, 20_000, 50, true));
        assertEquals(new CostEstimates.Fits(20_000, 20_000), estimates.fit(CALL, 20_000, 1, true));
    }

    @Test
    void moreRivalsGetLessHeadroom() {
        answer(0, 1_000);

        assertEquals(new CostEstimates.Fits(4_000, 4_000), estimates.fit(CALL, 100_000, 10, true));
        assertEquals(new CostEstimates.Fits(2_000, 2_000), estimates.fit(CALL, 100_000, 100, true));
    }

    @Test
    void limitsReturnAfterACutAnswerThatIsNeverRepeated() {
        answer(500, 500);
        assertEquals(new CostEstimates.Fits(32_000, 0), estimates.fit(CALL, 100_000, 100, true));

        answer(0, 100);
        assertEquals(new CostEstimates.Fits(1_000, 1_000), estimates.fit(CALL, 100_000, 100, true));
    }

    @Test
    void callsReserveTheWorstCaseIfTheProviderIgnoresLimits() {
        answer(500, 900);
        answer(0, 100);

        assertEquals(new CostEstimates.Fits(32_000, 0), estimates.fit(CALL, 100_000, 100, true));
    }
}
