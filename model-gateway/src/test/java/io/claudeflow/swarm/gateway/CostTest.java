package io.claudeflow.swarm.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.llm.CostBasis;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A million tokens of the model cost 2 as input, 1 from the cache, 3 into the cache, and 10 as output. */
class CostTest {
    private static final String TOKENS = "'prompt_tokens': 1000, 'completion_tokens': 100";

    @TempDir
    Path folder;

    private TestGateway inDollars() throws IOException {
        return new TestGateway(folder, Map.of(), CostBasis.DOLLARS);
    }

    private static double cost(TestGateway gateway, String usage, String header) {
        gateway.answers.add(response -> {
            var _ = response.putHeader("x-litellm-response-cost", header)
                    .end(("{'usage': {" + usage + "}}").replace('\'', '"'));
        });
        gateway.chat().join();
        return Objects.requireNonNull(gateway.ended.getLast().cost()).doubleValue();
    }

    @Test
    void aReportedCostComesBeforeThePriceUnlessItIsZeroOrNonsense() throws IOException {
        try (var gateway = inDollars()) {
            assertEquals(0.5, cost(gateway, TOKENS + ", 'cost': 0.5", ""));
            assertEquals(CostBasis.EXACT_DOLLARS, gateway.ended.getLast().basis());
            var upstream = ", 'cost': 0.5, 'cost_details': {'upstream_inference_cost': 2}, 'is_byok': ";
            assertEquals(2.5, cost(gateway, TOKENS + upstream + true, ""));
            assertEquals(0.5, cost(gateway, TOKENS + upstream + false, ""));
            assertEquals(0.000012, cost(gateway, TOKENS, "1.2e-05"));
            assertEquals(0.003, cost(gateway, TOKENS + ", 'cost': -1", "0.0"));
            assertEquals(0.003, cost(gateway, TOKENS + ", 'cost': 1e400", "None"));
        }
    }

    @Test
    void pricesWithoutACurrencyAreNotMixedWithReportedDollars() throws IOException {
        try (var gateway = new TestGateway(folder)) {
            assertEquals(0.003, cost(gateway, TOKENS + ", 'cost': 0.5", "0.5"));
            assertEquals(CostBasis.NONE, gateway.ended.getLast().basis());
        }
    }

    @Test
    void aCostFromEstimatedTokensSaysSo() throws IOException {
        try (var gateway = inDollars()) {
            gateway.answer(200, "{'choices': []}");
            gateway.chat().join();
            assertEquals(new CostBasis("USD", null, true), gateway.ended.getLast().basis());
        }
    }

    @Test
    void theLeaderLearnsWhatACallMayCostOrThatItHasNoPrice() throws IOException {
        try (var gateway = inDollars()) {
            gateway.answer(200, "{}");
            gateway.post(gateway.url, "/chat/completions", "{'max_tokens': 100000}").join();
            var quote = Objects.requireNonNull(gateway.admitted.getLast().quote());
            assertEquals(1, Objects.requireNonNull(quote.cost()).doubleValue(), 0.001);

            gateway.choice = new AgentModel.Choice("p", "gpt-5", ModelApi.CHAT, null, List.of());
            gateway.answer(200, "{}");
            gateway.chat().join();
            assertNull(Objects.requireNonNull(gateway.admitted.getLast().quote()).cost());
        }
    }

    @Test
    void anAnswerThatTheLeadersLimitCutsOffIsPaidAndAskedForAgain() throws IOException {
        try (var gateway = inDollars()) {
            gateway.outputLimits.add(300L);
            gateway.answer(200, "{'choices': [{'finish_reason': 'length'}], 'usage': {" + TOKENS + "}}");
            gateway.answer(200, "{'whole': true}");

            assertEquals("{\"whole\": true}", gateway.chat().join().body());
            assertEquals(List.of(true, false),
                    gateway.received.stream().map(sent -> sent.body().contains("\"max_tokens\":300")).toList());
            assertEquals(List.of(16L, 600L), leastLimits(gateway));
            assertEquals(2, gateway.recorded.size());
        }
    }

    @Test
    void aProviderThatRefusesTheLeadersLimitGetsTheRequestWithoutIt() throws IOException {
        try (var gateway = inDollars()) {
            gateway.outputLimits.add(300L);
            gateway.answer(422, "{}");
            gateway.answer(200, "{'choices': [{'finish_reason': 'length'}]}");

            assertEquals(200, gateway.chat().join().statusCode());
            assertEquals(List.of(16L, 0L), leastLimits(gateway));
        }
    }

    @Test
    void aRefusedLimitIsRememberedOnlyIfTheRequestSucceedsWithoutIt() throws IOException {
        try (var gateway = inDollars()) {
            for (int status : List.of(400, 200)) {
                gateway.outputLimits.add(300L);
                gateway.answer(400, "{}");
                gateway.answer(status, "{}");
                assertEquals(status, gateway.chat().join().statusCode());
            }
            gateway.answer(200, "{}");
            gateway.chat().join();

            assertEquals(List.of(16L, 0L, 16L, 0L, 0L), leastLimits(gateway));
            assertEquals(List.of(4_096L, 32_000L, 4_096L, 32_000L, 32_000L),
                    gateway.admitted.stream().map(call -> call.quote().output().quoted()).toList());
        }
    }

    @Test
    void aRequestWithToolsAStreamOrReasoningCannotBeLimited() throws IOException {
        try (var gateway = inDollars()) {
            for (var body : List.of("{'tools': []}", "{'stream': true}", "{'reasoning': {}}",
                    "{'reasoning_effort': 'low'}")) {
                gateway.answer(200, "{}");
                gateway.post(gateway.url, "/chat/completions", body).join();
            }
            assertEquals(List.of(0L, 0L, 0L, 0L), leastLimits(gateway));
        }
    }

    private static List<Long> leastLimits(TestGateway gateway) {
        return gateway.admitted.stream().map(call -> call.quote().output().leastLimit()).toList();
    }

    @Test
    void theSpentShareFollowsTheCostOfCachedTokens() throws IOException {
        try (var gateway = inDollars()) {
            gateway.admission = new HivemindReply.CallAdmitted("task", 0, 0,
                    new HivemindReply.CallAdmitted.Cost(BigDecimal.ONE, BigDecimal.valueOf(4)));
            gateway.answer(200, "{'usage': {'prompt_tokens': 1000000, 'cached_tokens': 1000000}}");
            assertEquals("0.5", gateway.chat().join().headers().firstValue(GatewayProtocol.SPENT).orElseThrow());
        }
    }
}
