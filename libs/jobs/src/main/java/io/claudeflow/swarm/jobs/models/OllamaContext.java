package io.claudeflow.swarm.jobs.models;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.kit.bus.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Asks Ollama for the context that it gives a model. That depends on the server's video memory and settings, and shows only while the model is
 * loaded. Blocks.
 */
final class OllamaContext {
    private static final Duration TO_ANSWER = Duration.ofSeconds(3);
    private static final Duration TO_LOAD = Duration.ofMinutes(3);
    private static final int MAX_ANSWER_BYTES = 1 << 20;

    private OllamaContext() {}

    /** Whether the endpoint has Ollama's port. Other servers are not sent requests that they do not know. */
    static boolean isOllama(@Nullable String endpoint) {
        return endpoint != null && endpoint.matches("http://[^/]+:11434/v1/?");
    }

    /** Loads the model if necessary, which generates nothing. Empty: the server is not reachable from here, is too old, or lacks the model. */
    static Optional<Integer> ask(String endpoint, String model) {
        var client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        try {
            var server = URI.create(endpoint);
            var known = ofLoaded(client, server, model);
            if (known.isPresent()) {
                return known;
            }
            var load = JsonNodeFactory.instance.objectNode().put("model", model).put("stream", false);
            var _ = send(client, HttpRequest.newBuilder(server.resolve("/api/generate"))
                    .POST(HttpRequest.BodyPublishers.ofString(load.toString())), TO_LOAD);
            return ofLoaded(client, server, model);
        } catch (IOException | ExecutionException | TimeoutException | IllegalArgumentException unknown) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } finally {
            client.shutdownNow();
        }
    }

    private static Optional<Integer> ofLoaded(HttpClient client, URI server, String model)
            throws IOException, ExecutionException, TimeoutException, InterruptedException {
        return send(client, HttpRequest.newBuilder(server.resolve("/api/ps")), TO_ANSWER).path("models")
                .valueStream()
                .filter(loaded -> loaded.path("name").asText().equalsIgnoreCase(model)
                        || loaded.path("name").asText().equalsIgnoreCase(model + ":latest"))
                .map(loaded -> loaded.path("context_length").asInt())
                .filter(WantedModel::isContext)
                .findFirst();
    }

    private static JsonNode send(HttpClient client, HttpRequest.Builder request, Duration timeout)
            throws IOException, ExecutionException, TimeoutException, InterruptedException {
        var response = client
                .sendAsync(request.build(),
                        HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofString(), MAX_ANSWER_BYTES))
                .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        return response.statusCode() == 200 ? Json.MAPPER.readTree(response.body()) : MissingNode.getInstance();
    }
}
