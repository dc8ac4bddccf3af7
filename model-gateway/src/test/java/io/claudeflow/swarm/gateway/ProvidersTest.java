package io.claudeflow.swarm.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.gateway.LlmVariables;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the gateway finds its way to a provider, and what it makes of the answers. */
class ProvidersTest {
    private static final String ANSWER = "{'error': null, 'usage': {'input_tokens': 100, 'cache_read_input_tokens': 20, 'cache_creation_input_tokens': 10, 'output_tokens': 4}}";

    private final Path folder;
    @AutoClose
    private final TestGateway gateway;

    ProvidersTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        gateway = new TestGateway(folder);
    }

    private List<String> paths() {
        return gateway.received.stream().map(TestGateway.Received::path).toList();
    }

    private HttpResponse<String> send(String path, String json) {
        return gateway.post(gateway.url, path, json).join();
    }

    @Test
    void anErrorWithTheStatus200IsWaitedOutOrMasked() {
        gateway.answer(200, "{'error': {'code': 429, 'message': 'slow down'}}");
        gateway.answer(200, "{'error': {'code': 400, 'message': 'not with " + TestGateway.KEY + "'}}");
        var response = gateway.chat().join();
        assertEquals(400, response.statusCode());
        assertTrue(response.body().contains("not with ***"), response::body);
        Awaitility.await().until(() -> gateway.ended.size() == 2);
        assertEquals(List.of(), gateway.recorded);
    }

    @Test
    void aMissingVersionAndTheKeysOneHeaderAreFoundAndRemembered() {
        gateway.choice = new AgentModel.Choice("second", "small", ModelApi.MESSAGES, null, List.of());
        Stream.of(404, 401, 200, 200).forEach(status -> gateway.answer(status, ANSWER));
        assertEquals(List.of(200, 200),
                List.of(send("/messages", "{}").statusCode(), send("/messages", "{}").statusCode()));
        assertEquals(
                List.of("/anthropic/messages [x-api-key]", "/anthropic/v1/messages [x-api-key]",
                        "/anthropic/v1/messages [Authorization]", "/anthropic/v1/messages [Authorization]"),
                gateway.received.stream()
                        .map(request -> request.path() + " "
                                + Stream.of("x-api-key", "Authorization").filter(request.headers()::contains).toList())
                        .toList());
    }

    @Test
    void anUnknownModelIsNotReportedAsAWrongPath() {
        gateway.choice = new AgentModel.Choice("second", "small", ModelApi.CHAT, null, List.of());
        gateway.answer(404, "no such deployment");
        gateway.answer(404, "no such path");
        assertEquals("no such deployment", gateway.chat().join().body());
    }

    @Test
    void aSpentQuotaGoesToTheFallbackAndAWrongRequestDoesNot() {
        gateway.choice = new AgentModel.Choice("p", "small", ModelApi.CHAT, null,
                List.of(new AgentModel.Fallback("second", "other")));
        gateway.answer(400, "{}");
        gateway.answer(429, "{'error': {'code': 'insufficient_quota'}}");
        gateway.answer(200, ANSWER);
        gateway.answer(200, ANSWER);
        assertEquals(List.of(400, 200, 200),
                Stream.generate(() -> gateway.chat().join().statusCode()).limit(3).toList());
        assertEquals(List.of("v1", "v1", "anthropic", "anthropic"),
                paths().stream().map(path -> path.split("/", -1)[1]).toList());
        assertEquals("other (127.0.0.1)", gateway.ended.getLast().model());
        assertTrue(gateway.received.getLast().body().contains("\"other\""));
    }

    @Test
    void aConversationStaysWithItsProvider() {
        gateway.began = new AgentModel.Choice("second", "first", ModelApi.MESSAGES, null, List.of());
        gateway.answer(200, ANSWER);
        send("/messages", "{}");
        gateway.began = new AgentModel.Choice("removed", "first", ModelApi.MESSAGES, null, List.of());
        assertTrue(send("/messages", "{}").body().contains("retry --all"));
        assertEquals(List.of("/anthropic/messages"), paths());
    }

    @Test
    void eachKindOfTokenHasItsPrice() {
        gateway.answer(200, ANSWER);
        gateway.chat().join();
        assertEquals(new BigDecimal("0.00029"),
                Objects.requireNonNull(gateway.ended.getFirst().cost()).stripTrailingZeros());
    }

    @Test
    void embeddingsKeepTheirModelAndAreCounted() {
        gateway.answer(200, "{'data': [{'embedding': [0.1, 0.2]}], 'usage': {'prompt_tokens': 7, 'total_tokens': 7}}");
        gateway.answer(200, "{}");
        send("/embeddings", "{'model': 'vectors', 'input': 'a'}");
        assertEquals(List.of(200, 200),
                List.of(send("/models/small", "").statusCode(), send("/models/org/vectors:1", "").statusCode()));
        assertEquals(List.of("/v1/embeddings", "/v1/models/org/vectors:1"), paths());
        assertEquals(List.of(new TokenUsage(1, 7, 0, 0)), gateway.recorded);
        assertEquals("vectors", gateway.ended.getFirst().model());
    }

    @Test
    void aCallThatTimesOutIsCounted() throws IOException {
        try (var impatient = new TestGateway(folder, Map.of(LlmVariables.TIMEOUT, "300ms"))) {
            var _ = impatient.hold();
            assertEquals(502,
                    impatient.post(impatient.url, "/responses", "{'input': '" + "word".repeat(1_000) + "'}")
                            .join()
                            .statusCode());
            assertEquals(List.of(new TokenUsage(1, 1_007, 0, 0)), impatient.recorded);
        }
    }

    @Test
    void aSpentBudgetAWrongKeyAndAnUnknownModelAreReported() throws IOException {
        gateway.refusal = new SwarmException(GatewayProtocol.BUDGET_SPENT, "spent until noon");
        awaitProblem("spent until noon");
        Files.writeString(folder.resolve("key"), "sk-revoked");
        awaitProblem("refuses the key apiKey of the Secret llm-key");
        gateway.models = "{'data': [{'id': 'large'}, {'id': 'smaller'}]}";
        Files.writeString(folder.resolve("key"), TestGateway.KEY);
        awaitProblem("does not list the model small; set llm.model to one that it has, such as [smaller, large]");
        assertEquals(List.of(), paths());
    }

    private void awaitProblem(String words) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> gateway.status.problem(), problem -> problem.contains(words));
    }
}
