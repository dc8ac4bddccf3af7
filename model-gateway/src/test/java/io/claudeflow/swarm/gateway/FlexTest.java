package io.claudeflow.swarm.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.mesh.gateway.ProviderQuirks;
import io.claudeflow.swarm.mesh.llm.CostBasis;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An answer of these tests costs 0.003 at the full price. */
class FlexTest {
    private static final String USAGE = "'usage': {'prompt_tokens': 1000, 'completion_tokens': 100}";
    private static final String FLEX = "{'service_tier': 'flex', " + USAGE + "}";
    private static final String FULL_PRICE = "{'service_tier': 'default', " + USAGE + "}";
    private static final String NO_ROOM = "{'error': {'type': 'resource_unavailable', 'code': 'flex_unavailable',"
            + " 'message': 'Flex does not have sufficient resources available. Try again, or change service_tier=default.'}}";

    @AutoClose
    private final TestGateway gateway;

    FlexTest(@TempDir Path folder) throws IOException {
        gateway = new TestGateway(folder, Map.of(), CostBasis.DOLLARS);
        gateway.flex = true;
    }

    private void assertCharged(String model, double cost) {
        var charged = gateway.ended.getLast();
        assertEquals(model, charged.model());
        assertEquals(cost, Objects.requireNonNull(charged.cost()).doubleValue());
    }

    private HttpResponse<String> call(String answer) {
        gateway.answer(200, answer);
        return gateway.chat().join();
    }

    private static void assertLacksTier(HttpResponse<String> response) {
        assertEquals(ProviderQuirks.Refusal.FLEX, ProviderQuirks.Refusal.of(response.statusCode(), response.body()));
    }

    @Test
    void theTaskDecidesOnTheTierAndItsCallIsQuotedAndChargedAtHalfThePrice() {
        gateway.answer(200, FLEX);
        gateway.post(gateway.url, "/chat/completions", "{'service_tier': 'priority', 'max_tokens': 100000}").join();

        assertTrue(gateway.received.getLast().body().contains("\"service_tier\":\"flex\""));
        var quote = gateway.admitted.getLast().quote();
        assertTrue(quote.inFlexTier());
        assertEquals(0.5, Objects.requireNonNull(quote.cost()).doubleValue(), 0.001);
        assertCharged("small (flex)", 0.0015);
    }

    @Test
    void theTierIsReadFromGeminisHeaderAndFromAStreamOfResponses() {
        gateway.answers.add(response -> {
            var _ = response.putHeader("x-gemini-service-tier", "flex").end(("{" + USAGE + "}").replace('\'', '"'));
        });
        gateway.chat().join();
        assertCharged("small (flex)", 0.0015);

        gateway.answers.add(response -> {
            var _ = response.putHeader("Content-Type", "text/event-stream")
                    .end(("data: {'response': " + FLEX + "}\n\n").replace('\'', '"'));
        });
        gateway.post(gateway.url, "/responses", "{'stream': true}").join();
        assertCharged("small (flex)", 0.0015);
    }

    @Test
    void aFullTierIsWaitedOutAndIsNeitherARateLimitNorAnOverload() {
        gateway.answer(429, NO_ROOM);
        gateway.answer(503, "{}");
        gateway.answer(408, "{}");
        gateway.answer(429, "{'error': {'message': 'Rate limit reached for small on requests per min'}}");

        assertEquals(200, call(FLEX).statusCode());
        assertEquals(List.of(0L, 0L, 0L, 0L, 1L),
                gateway.admitted.stream().map(call -> call.hold().toMillis()).toList());
        assertEquals(List.of(false, false, false, true, false),
                gateway.ended.stream().map(call -> call.overloaded()).toList());
        assertEquals(List.of(new TokenUsage(1, 1000, 0, 100)), gateway.recorded);
        assertTrue(gateway.received.stream().allMatch(request -> request.body().contains("\"flex\"")));
    }

    @Test
    void aTierThatStaysFullEndsTheCallAfterHalfAnHour() {
        gateway.answer(429, NO_ROOM);
        gateway.answers.add(response -> {
            gateway.work(Duration.ofMinutes(29));
            var _ = response.setStatusCode(503).putHeader("retry-after-ms", "1").end();
        });
        gateway.answers.add(response -> {
            gateway.work(Duration.ofMinutes(2));
            var _ = response.setStatusCode(503).end();
        });
        var response = gateway.chat().join();

        assertEquals(3, gateway.received.size());
        assertEquals(ProviderQuirks.Refusal.DOWN, ProviderQuirks.Refusal.of(response.statusCode(), response.body()));
        assertTrue(response.body().contains("no room in its flex tier"), response.body());
    }

    @Test
    void aTierThatStaysFullSendsOnlyItsOwnCallToTheFallback() {
        gateway.choice = new AgentModel.Choice("p", "small", ModelApi.CHAT, null,
                List.of(new AgentModel.Fallback("second", "small")));
        gateway.answer(429, NO_ROOM);
        gateway.answers.add(response -> {
            gateway.work(Duration.ofMinutes(31));
            var _ = response.setStatusCode(503).end();
        });
        assertEquals(200, call(FLEX).statusCode());
        assertTrue(gateway.received.getLast().path().startsWith("/anthropic"));

        gateway.flex = false;
        assertEquals(200, call(FULL_PRICE).statusCode());
        assertEquals("/v1/chat/completions", gateway.received.getLast().path());
    }

    @Test
    void waitingRequestsLeaveHalfOfTheRoomToOrdinaryOnes() {
        var large = "{'user': '" + "x".repeat(GatewayProtocol.LONGEST_REQUEST - 1_000) + "'}";
        var small = "{'user': '" + "x".repeat(2_000) + "'}";
        var held = new CompletableFuture<HttpServerResponse>();
        gateway.answers.add(held::complete);
        var waiting = gateway.post(gateway.url, "/chat/completions", large);
        var provider = held.orTimeout(30, TimeUnit.SECONDS).join();

        gateway.answer(200, FLEX);
        var refused = gateway.post(gateway.url, "/chat/completions", small).join();
        assertEquals(List.of("true"), refused.headers().allValues(GatewayProtocol.SHOULD_RETRY));
        gateway.flex = false;
        assertEquals(200, gateway.post(gateway.url, "/chat/completions", small).join().statusCode());

        var _ = provider.end(FLEX.replace('\'', '"'));
        assertEquals(200, waiting.join().statusCode());
        gateway.flex = true;
        gateway.answer(200, FLEX);
        assertEquals(200, gateway.post(gateway.url, "/chat/completions", small).join().statusCode());
    }

    @Test
    void aFirstAnswerThatDoesNotConfirmTheTierIsKeptAtTheFullPriceAndStopsOnlyItsTask() {
        assertEquals(200, call("{" + USAGE + "}").statusCode());
        assertCharged("small (full price)", 0.003);

        assertLacksTier(gateway.chat().join());
        assertEquals(1, gateway.received.size());
        gateway.task = "another";
        assertEquals(200, call(FLEX).statusCode());
    }

    @Test
    void aTaskThatHasHadTheTierStopsAfterThreeAnswersInARowAtTheFullPrice() {
        for (var answer : List.of(FLEX, FULL_PRICE, FULL_PRICE, FLEX, FULL_PRICE, FULL_PRICE, FULL_PRICE)) {
            assertEquals(200, call(answer).statusCode());
        }
        assertCharged("small (full price)", 0.003);
        assertLacksTier(gateway.chat().join());
    }

    @Test
    void aModelWithoutTheTierIsRefusedAndIsNotTriedAgain() {
        assertLacksTier(gateway.post(gateway.url, "/messages", "{}").join());
        assertEquals(List.of(), gateway.received);

        gateway.answer(400, "{'error': {'message': 'Invalid service_tier argument'}}");
        assertLacksTier(gateway.chat().join());
        assertEquals(1, gateway.received.size());
        assertEquals(List.of(), gateway.recorded);
    }

    @Test
    void embeddingsHaveNoTier() {
        gateway.answer(200, "{" + USAGE + "}");
        gateway.post(gateway.url, "/embeddings", "{'model': 'small'}").join();

        assertFalse(gateway.received.getLast().body().contains("service_tier"));
        assertCharged("small", 0.003);
    }
}
