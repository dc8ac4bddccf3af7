package io.claudeflow.swarm.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.neural.NeuralChannels;
import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a fake neural service, for which texts mean the same if they begin with the same letter. */
class SemanticSearchIT {
    private final List<String> embedded = new CopyOnWriteArrayList<>();

    private NeuralReply embed(NeuralCommand.Embed command) {
        embedded.addAll(command.input());
        return new NeuralReply.Embeddings("m", "digest",
                command.input()
                        .stream()
                        .map(text -> text.startsWith("a") ? new float[]{1, 0} : new float[]{0, 1})
                        .toList(),
                0);
    }

    /** Like a release that cannot rerank. */
    private void serveEmbeddings(TestGateway gateway) {
        serve(gateway, _ -> {
            throw new SwarmException(ErrorCode.INVALID, "not a Request");
        });
    }

    private void serve(TestGateway gateway, Function<NeuralCommand.Rerank, List<Float>> reranker) {
        gateway.bus.serve(NeuralChannels.SERVICE,
                (request, _) -> Future.succeededFuture(request.command() instanceof NeuralCommand.Rerank rerank
                        ? new NeuralReply.Relevance("m", 1, reranker.apply(rerank))
                        : embed((NeuralCommand.Embed) request.command())))
                .await();
    }

    private static List<String> keys(TestGateway gateway, String token) throws IOException {
        return keys(gateway, token, "a");
    }

    private static List<String> keys(TestGateway gateway, String token, String words) throws IOException {
        return Json.MAPPER.readTree(gateway.send("GET", "/v1/memory/n?near=" + words, token, "").body())
                .findValuesAsText("key");
    }

    @Test
    void findsWhatTheCallerMayReadAsItIsNowAndEmbedsItOnce(@TempDir Path folder) throws IOException {
        try (var gateway = new TestGateway(folder)) {
            var bob = gateway.agent("bob");
            var person = gateway.tokens.ofUser();
            gateway.awaitReady();
            gateway.send("PUT", "/v1/memory/n/1", person, "pear");
            gateway.send("PUT", "/v1/memory/n/2", person, "apple");
            gateway.send("PUT", "/v1/memory/n/3", person, "apricot", "Swarm-Shared-With", "ada");
            assertEquals(201,
                    gateway.send("PUT", "/v1/memory/n/4", person, "a secret", "Swarm-Encryption", "true").statusCode());
            assertTrue(gateway.send("GET", "/v1/memory/n?near=a", bob, "").body().contains("spec.neural"));
            assertEquals(400, gateway.send("GET", "/v1/memory/n?near=", bob, "").statusCode());
            serveEmbeddings(gateway);

            assertEquals(List.of("2", "3", "1"), keys(gateway, person));
            assertEquals(List.of("2", "1"), keys(gateway, bob));
            gateway.send("PUT", "/v1/memory/n/1", person, "almond");
            gateway.send("DELETE", "/v1/memory/n/2", person, "");
            assertEquals(List.of("1", "3"), keys(gateway, person));
            assertEquals(List.of("a", "pear", "apple", "apricot", "a", "a", "almond"), embedded);
        }
    }

    @Test
    void amongEqualMeaningsRareWordsOfTheQueryDecide(@TempDir Path folder) throws IOException {
        try (var gateway = new TestGateway(folder)) {
            var person = gateway.tokens.ofUser();
            gateway.publish();
            gateway.awaitReady();
            serveEmbeddings(gateway);
            var values = List.of("none of them", "ticket 1", "ticket 2", "see CAFE\u0301.",
                    "a meaning without its words");
            for (int key = 0; key < values.size(); key++) {
                gateway.send("PUT", "/v1/memory/n/" + key, person, values.get(key));
            }

            assertEquals(List.of("4", "3", "1", "2", "0"), keys(gateway, person, "any+ticket+caf%C3%A9"));
            assertEquals(List.of("4", "0", "1", "2", "3"), keys(gateway, person, "apple"));
        }
    }

    @Test
    void theEightClosestAreRerankedAndScoresStillDescend(@TempDir Path folder) throws IOException {
        try (var gateway = new TestGateway(folder)) {
            var person = gateway.tokens.ofUser();
            gateway.publish();
            gateway.awaitReady();
            var reranked = new CopyOnWriteArrayList<List<String>>();
            serve(gateway, command -> {
                reranked.add(command.input());
                return command.input().stream().map(text -> text.length() / 10f).toList();
            });
            gateway.send("PUT", "/v1/memory/n/far", person, "pear");
            gateway.send("PUT", "/v1/memory/n/1", person, "a");
            assertEquals(List.of("1", "far"), keys(gateway, person, "any"));
            assertEquals(List.of(), reranked, "a clear winner costs no second look");

            for (int key = 2; key <= 9; key++) {
                gateway.send("PUT", "/v1/memory/n/" + key, person, "a".repeat(key));
            }

            assertEquals(List.of("8", "7", "6", "5", "4", "3", "2", "1", "9", "far"), keys(gateway, person, "any"));
            assertEquals(List.of("8"), keys(gateway, person, "any&limit=1"));
            var scores = Json.MAPPER.readTree(gateway.send("GET", "/v1/memory/n?near=any", person, "").body())
                    .findValues("score")
                    .stream()
                    .map(JsonNode::doubleValue)
                    .toList();
            assertEquals(scores.stream().sorted().toList().reversed(), scores);
        }
    }
}
