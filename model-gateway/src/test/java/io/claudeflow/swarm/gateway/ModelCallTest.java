package io.claudeflow.swarm.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.metrics.FamilyTable;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModelCallTest {
    private static final String ANSWER = "{\"choices\": [{}], \"usage\": {\"prompt_tokens\": 30, \"completion_tokens\": 4}}";

    @AutoClose
    private final TestGateway gateway;

    ModelCallTest(@TempDir Path folder) throws IOException {
        gateway = new TestGateway(folder);
    }

    @Test
    void aRateLimitAndAnOutageAreWaitedOutAndOneCallIsCounted() {
        gateway.answer(429, "{}");
        gateway.answer(503, "{}");
        gateway.answer(200, ANSWER);

        assertEquals(ANSWER, gateway.chat().join().body());
        assertEquals(List.of(new TokenUsage(1, 30, 0, 4)), gateway.recorded);
        assertEquals(List.of(0L, 1L, 0L), gateway.admitted.stream().map(call -> call.hold().toMillis()).toList());
        assertEquals("Bearer " + TestGateway.KEY, gateway.received.getLast().headers().get("Authorization"));
    }

    @Test
    void theLeaderLearnsWhichRefusalsAreAboutTheLoad() {
        gateway.answer(429, "{}");
        gateway.answer(529, "{}");
        gateway.answer(429,
                "{'error': {'message': 'Request too large for gpt-4o on tokens per min (TPM): Limit 30000, Requested 40571.'}}");
        assertEquals(429, gateway.chat().join().statusCode());
        Awaitility.await().until(() -> gateway.ended.size() == 3);
        assertEquals(List.of(true, true, false), gateway.ended.stream().map(call -> call.overloaded()).toList());
    }

    @Test
    void creditThatCallsInFlightHaveReservedIsARateLimit() {
        gateway.answer(402, "{'error': {'code': 402, 'metadata': {'reason': 'in_flight_budget_exhausted'}}}");
        gateway.answer(200, ANSWER);

        assertEquals(ANSWER, gateway.chat().join().body());
        assertEquals(List.of(0L, 1L), gateway.admitted.stream().map(call -> call.hold().toMillis()).toList());
    }

    @Test
    void geminisPauseIsReadFromItsErrorAndItsSpentCreditIsNotWaitedFor() {
        gateway.answers.add(response -> {
            var _ = response.setStatusCode(429).end("[{\"error\": {\"details\": [{\"retryDelay\": \"37s\"}]}}]");
        });
        gateway.answer(429,
                "[{'error': {'message': 'Your prepayment credits are depleted.', 'status': 'RESOURCE_EXHAUSTED'}}]");

        assertEquals(429, gateway.chat().join().statusCode());
        assertEquals(List.of(0L, 37L), gateway.admitted.stream().map(call -> call.hold().toSeconds()).toList());
    }

    @Tag("thorough")
    @Test
    void aCallThatWaitsForARateLimitSaysWhyInAnInterimResponse() {
        var reason = new CompletableFuture<String>();
        gateway.answers.add(response -> {
            gateway.admission = null;
            var _ = response.setStatusCode(429).end("{}");
        });
        var answer = gateway.chatWithHints(hints -> reason.complete(hints.get(GatewayProtocol.WAIT_REASON)));

        assertEquals("the provider 127.0.0.1 limits the rate of calls", reason.join());
        gateway.answer(200, ANSWER);
        gateway.admission = new HivemindReply.CallAdmitted("task", 0, 0, null);
        assertEquals(ANSWER, answer.await().toString());
    }

    @Test
    void claudeHasRoomToThinkWithoutReservingItInTheBudget() {
        gateway.choice = new AgentModel.Choice("p", "small", ModelApi.MESSAGES, null, List.of());
        gateway.answer(200, ANSWER);
        gateway.post(gateway.url, "/messages", "{'messages': []}").join();

        assertTrue(gateway.received.getLast().body().contains("\"max_tokens\":32000"));
        assertTrue(gateway.admitted.getLast().estimate() < 9_000);
    }

    @Test
    void aRefusalIsPassedOnWithoutTheKeyAndIsNotRepeated() {
        gateway.answer(401, "{'error': {'message': 'wrong key " + TestGateway.KEY + "'}}");

        var response = gateway.chat().join();
        assertEquals(401, response.statusCode());
        assertTrue(response.body().contains("wrong key ***"), response::body);
        assertEquals(Optional.of("false"), response.headers().firstValue(GatewayProtocol.SHOULD_RETRY));
        assertEquals(0, gateway.recorded.stream().mapToLong(TokenUsage::tokens).sum());
    }

    @Test
    void withASpentBudgetTheProviderIsNotCalled() {
        gateway.refusal = new SwarmException(GatewayProtocol.BUDGET_SPENT, "spent");

        assertEquals(402, gateway.chat().join().statusCode());
        assertEquals(List.of(), gateway.received);
    }

    @Test
    void waitingCallsAreSentOnceAndWithdrawnWhenTheirClientsLeave() {
        gateway.admission = null;
        var calls = IntStream.range(0, 20).mapToObj(_ -> gateway.chat()).toList();
        Awaitility.await().until(() -> gateway.admitted.size() == 20);
        calls.forEach(call -> call.cancel(true));

        Awaitility.await().until(() -> gateway.exchanges.stream().mapToInt(one -> one.withdrawn().size()).sum() == 20);
        assertEquals(20, gateway.exchanges.stream().mapToInt(one -> one.asked().size()).sum());
        assertEquals(List.of(), gateway.received);
    }

    @Test
    void usageIsRepeatedUnchangedWithASummaryUntilTheLeaderConfirmsIt() {
        gateway.lostAnswers.set(1);
        gateway.answer(200, ANSWER);

        assertEquals(ANSWER, gateway.chat().join().body());
        var withUsage = gateway.exchanges.stream().filter(one -> !one.ended().isEmpty()).toList();
        assertEquals(List.of(gateway.ended, gateway.ended), withUsage.stream().map(one -> one.ended()).toList());
        assertEquals(gateway.admitted, Objects.requireNonNull(withUsage.getLast().summary()).inFlight());
    }

    @Test
    void grantsArriveWhileUsageIsUnconfirmed() {
        var held = gateway.hold();
        var first = gateway.chat();
        var answer = held.join();
        var admission = gateway.admission;
        gateway.admission = null;
        gateway.answer(200, ANSWER);
        var second = gateway.chat();
        Awaitility.await().until(() -> gateway.admitted.size() == 2);
        gateway.lostAnswers.set(1_000);
        answer.end(ANSWER).await();
        Awaitility.await().until(() -> gateway.lostAnswers.get() <= 998);

        gateway.admission = admission;

        Awaitility.await().until(() -> gateway.received.size() == 2);
        gateway.lostAnswers.set(0);
        assertEquals(List.of(ANSWER, ANSWER), List.of(first.join().body(), second.join().body()));
    }

    @Test
    void aBrokenStreamIsCountedAndDoesNotLookComplete() {
        var held = gateway.hold();
        var call = gateway.chat();
        held.join()
                .setChunked(true)
                .putHeader("Content-Type", "text/event-stream")
                .write("data: {}\n\n")
                .compose(_ -> held.join().reset())
                .await();

        assertThrows(CompletionException.class, call::join);
        assertEquals(1, gateway.recorded.size());
    }

    @Test
    void whenTheClientLeavesTheProviderStopsAndThePromptIsCounted() {
        var held = gateway.hold();
        var call = gateway.chat();
        var response = held.join();
        call.cancel(true);

        Awaitility.await().until(() -> response.closed() && gateway.recorded.size() == 1);
    }

    @Test
    void aCallFromBeforeASleepIsSentAgainAndBothPromptsAreCounted() {
        var held = gateway.hold();
        gateway.answer(200, ANSWER);
        var call = gateway.chat();
        held.join();

        gateway.sleep(Duration.ofMinutes(3));

        assertEquals(ANSWER, call.join().body());
        assertEquals(List.of(2, 2), List.of(gateway.received.size(), gateway.recorded.size()));
    }

    @Test
    void aShortPauseLeavesACallAlone() {
        var held = gateway.hold();
        var call = gateway.chat();
        var response = held.join();

        gateway.sleep(Duration.ofSeconds(5));

        Awaitility.await().during(Duration.ofMillis(1_500)).until(() -> !response.closed());
        response.end(ANSWER).await();
        assertEquals(ANSWER, call.join().body());
        assertEquals(1, gateway.received.size());
    }

    @Test
    void aStoppingGatewayFinishesItsCallAndTakesNoOther() {
        var held = gateway.hold();
        var call = gateway.chat();
        var response = held.join();
        var stopped = gateway.service.shutdown(Duration.ofMinutes(10));
        Awaitility.await()
                .untilAsserted(
                        () -> assertEquals(Optional.of("true"),
                                gateway.post(gateway.url, "/none", "{}")
                                        .join()
                                        .headers()
                                        .firstValue(GatewayProtocol.SHOULD_RETRY)));
        response.end(ANSWER).await();

        assertEquals(ANSWER, call.join().body());
        assertEquals(1, gateway.recorded.size());
        stopped.await();
    }

    @Test
    void theDocumentationHasTheTableOfItsMetrics() throws IOException {
        var table = FamilyTable.markdown(ModelGatewayMetrics.FAMILIES);
        assertTrue(Files.readString(Path.of("../docs/operating/observability.md")).contains(table), table);
    }
}
