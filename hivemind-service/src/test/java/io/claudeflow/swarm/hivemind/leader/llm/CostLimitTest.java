package io.claudeflow.swarm.hivemind.leader.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.task.SpentBudget;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.ModelCalls;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.llm.CallQuote;
import io.claudeflow.swarm.mesh.llm.CostBasis;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CostLimitTest extends PromptFixture {
    private long ids;

    @BeforeEach
    void runATaskThatMayCostThreeDollars() {
        var spec = TaskSpec.builder()
                .executor("llm")
                .script("Why?")
                .llm(LlmSettings.NONE.with(new TaskBudget(null, null, BigDecimal.valueOf(3))))
                .build();
        ask(Fixtures.submitTask("t", TaskOrigin.CLIENT, "ns", "why", "", 1, spec, "")).await();
    }

    private Future<HivemindReply> call(CallQuote quote) {
        return gateway.ask(new ModelCalls.Request(++ids, new StepKey("t", "", 1), "c-coder-a", "p", 0, Duration.ZERO,
                1_000, 0, quote)).map(ModelCalls.Grant::budget);
    }

    private Future<HivemindReply> callFor(String dollars) {
        return call(new CallQuote("m", new BigDecimal(dollars), CostBasis.DOLLARS, CallQuote.Output.NONE));
    }

    private void end(long id, String dollars) {
        gateway.end(new ModelCalls.End(id, "t", "", new TokenUsage(1, 5_000_000, 4_999_000, 10), 0, "m",
                new BigDecimal(dollars), false, CostBasis.EXACT_DOLLARS));
    }

    @Test
    void callsGoOnUntilTheirCostReachesTheLimitWhateverTheirTokens() {
        end(100, "2.5");
        assertEquals(
                new HivemindReply.CallAdmitted("why", 0, 0,
                        new HivemindReply.CallAdmitted.Cost(new BigDecimal("2.5"), BigDecimal.valueOf(3))),
                callFor("0.1").result());
        end(ids, "0.6");
        assertRefused(GatewayProtocol.BUDGET_SPENT, "the task's budget of $3.00 is spent (the calls have cost $3.10)",
                callFor("0.1"));
        assertEquals(Optional.of(SpentBudget.TASK_COST), SpentBudget.namedIn(callFor("0.1").cause().getMessage()));
    }

    @Test
    void aCallWaitsWhileThoseInFlightMayCostTheRest() {
        // A call reserves twice the quote for its prompt.
        assertTrue(callFor("1").succeeded());
        assertTrue(callFor("0.5").succeeded());
        var third = callFor("0.1");
        assertFalse(third.isComplete());

        end(1, "0.2");
        assertInstanceOf(HivemindReply.CallAdmitted.class, third.result());
    }

    @Test
    void aCallThatWouldExceedTheLimitByFarIsRefusedBeforeItIsMade() {
        end(100, "2.5");

        var dear = callFor("0.8");
        assertRefused(GatewayProtocol.BUDGET_SPENT, "the calls have cost $2.50, and the next one may cost $1.00)",
                dear);
        assertEquals(Optional.of(SpentBudget.TASK_COST), SpentBudget.namedIn(dear.cause().getMessage()));
        assertTrue(callFor("0.4").succeeded());
    }

    @Test
    void aModelWithoutAPriceIsRefusedWithTheFix() {
        assertRefused(GatewayProtocol.BUDGET_SPENT, "--price",
                call(new CallQuote("m", null, CostBasis.DOLLARS, CallQuote.Output.NONE)));
        assertRefused(GatewayProtocol.BUDGET_SPENT, "other llm.prices",
                call(new CallQuote("m", null, null, CallQuote.Output.NONE)));
    }
}
