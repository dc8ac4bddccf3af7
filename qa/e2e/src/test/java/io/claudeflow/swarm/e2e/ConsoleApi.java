package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;

/** A client of a console's HTTP API, which signs in as a browser does. Closing it stops the console with a signal. */
final class ConsoleApi implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final RunningConsole running;
    private final URI origin;
    private String token = "";

    ConsoleApi(RunningConsole running) {
        this.running = running;
        var link = running.link();
        origin = URI.create(link.group(1));
        token = post("session", Map.of("code", link.group(2))).path("token").asText();
    }

    RunningConsole running() {
        return running;
    }

    URI origin() {
        return origin;
    }

    String token() {
        return token;
    }

    /** @param path below {@code /api/} */
    HttpResponse<String> send(String method, String path, String body) {
        var request = HttpRequest.newBuilder(origin.resolve("/api/" + path))
                .header("Authorization", "Bearer " + token)
                .timeout(Duration.ofMinutes(2))
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    }

    String text(String path) {
        return ok("GET", path, "");
    }

    JsonNode get(String path) {
        return json(text(path));
    }

    JsonNode post(String path, Map<String, ?> body) {
        return json(ok("POST", path, JSON.valueToTree(body).toString()));
    }

    JsonNode drop(String table, String name, String content) {
        return json(ok("PUT", table + "/documents?path=" + URLEncoder.encode(name, StandardCharsets.UTF_8), content));
    }

    private String ok(String method, String path, String body) {
        var response = send(method, path, body);
        assertEquals(200, response.statusCode(), response::body);
        return response.body();
    }

    private static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        running.close();
        running.process().onExit().join();
        client.close();
    }
}
