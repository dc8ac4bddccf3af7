package io.claudeflow.swarm.client.service;

import static io.claudeflow.swarm.client.service.ServiceClient.NO_BODY;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.kube.KubeApi;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Client of the hive-mind's HTTP API: requests by path, answers as JSON. */
public record HivemindClient(ServiceClient service) implements AutoCloseable {
    private static final Map<String, String> HEADERS = Map.of("Content-Type", "application/json");

    private static final String PAGE = "500";

    /** Sends a GET, for example for {@code /v1/topology}. */
    public JsonNode get(String path) throws InterruptedException {
        return send("GET", path, NO_BODY);
    }

    public JsonNode post(String path, JsonNode body) throws InterruptedException {
        return send("POST", path, Json.bytes(body));
    }

    /** Reads {@code /v1/events} after the reader's last event; false: the connection was lost. */
    public boolean events(Map<String, String> query, EventReader reader) {
        return reader.read(service, "/v1/events" + KubeApi.query(query));
    }

    private JsonNode send(String method, String path, byte[] body) throws InterruptedException {
        var answer = service.send(method, path, HEADERS, body);
        return ServiceClient.json(path, answer.body());
    }

    @Override
    public void close() {
        service.close();
    }

    /** Reads all pages of a list, and passes on the elements of the field with that name. */
    public void each(String path, Map<String, String> query, String field, Consumer<JsonNode> each)
            throws InterruptedException {
        var page = new HashMap<>(query);
        page.put("limit", PAGE);
        do {
            var answer = get(path + KubeApi.query(page));
            answer.path(field).forEach(each);
            page.put("after", answer.path("next").asText());
        } while (!page.get("after").isEmpty());
    }
}
