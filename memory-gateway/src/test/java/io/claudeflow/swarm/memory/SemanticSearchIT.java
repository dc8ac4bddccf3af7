package io.claudeflow.swarm.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.neural.NeuralChannels;
import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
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

    private void serveEmbeddings(TestGateway gateway) {
        gateway.bus
                .serve(NeuralChannels.SERVICE,
                        (request, _) -> Future.succeededFuture(embed((NeuralCommand.Embed) request.command())))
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
}
