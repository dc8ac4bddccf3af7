package io.claudeflow.swarm.client.service;

import static io.claudeflow.swarm.client.service.ServiceClient.NO_BODY;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.http.PercentEncoding;
import io.claudeflow.swarm.mesh.neural.RecognitionApi;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Client of the neural service's HTTP API. Changes return the model as it is then. */
public record NeuralClient(ServiceClient service) implements AutoCloseable {
    /** The service takes no longer body. */
    public static final int LARGEST_FILE = 16 << 20;

    public JsonNode list() throws InterruptedException {
        return send("GET", "/v1/models", NO_BODY).path("models");
    }

    public JsonNode sync() throws InterruptedException {
        return send("GET", "/v1/sync", NO_BODY);
    }

    public JsonNode get(String model) throws InterruptedException {
        return send("GET", path(1, model), NO_BODY);
    }

    public void delete(String model) throws InterruptedException {
        send("DELETE", path(1, model), NO_BODY);
    }

    public JsonNode push(String model, byte[] file, @Nullable String type, int percent) throws InterruptedException {
        return send("POST",
                path(1, model) + "/versions?percent=" + percent
                        + (type == null ? "" : "&type=" + PercentEncoding.of(type)),
                file);
    }

    public JsonNode rollBack(String model, @Nullable String to) throws InterruptedException {
        return send("POST", path(1, model) + "/rollback" + (to == null ? "" : "?to=" + PercentEncoding.of(to)),
                NO_BODY);
    }

    public JsonNode train(String model, JsonNode request) throws InterruptedException {
        return send("POST", path(1, model) + "/training", Json.bytes(request));
    }

    /** @param verb {@code pause} or {@code resume} */
    public JsonNode control(String model, String verb) throws InterruptedException {
        return send("POST", path(1, model) + "/training/" + verb, NO_BODY);
    }

    /** @param input a whole request, or the values of the first input; a single row or column needs no inner lists */
    public JsonNode infer(String model, JsonNode input) throws InterruptedException {
        var request = input;
        if (!input.isObject() && send("GET", path(2, model), NO_BODY).at("/inputs/0") instanceof ObjectNode tensor) {
            int rank = tensor.path("shape").size();
            boolean column = rank == 2 && tensor.at("/shape/1").asInt() == 1;
            var shape = tensor.putArray("shape");
            for (var level = input; level.isArray(); level = level.path(0)) {
                shape.add(level.size());
            }
            if (shape.size() == rank - 1) {
                shape.insert(column ? 1 : 0, 1);
            }
            tensor.set("data", input);
            request = tensor.objectNode().set("inputs", tensor.arrayNode().add(tensor));
        }
        return send("POST", path(2, model) + "/infer", Json.bytes(request));
    }

    public JsonNode forecast(JsonNode request) throws InterruptedException {
        return send("POST", "/v1/forecasts", Json.bytes(request));
    }

    public JsonNode patterns(JsonNode request) throws InterruptedException {
        return send("POST", "/v1/patterns", Json.bytes(request));
    }

    /** Reads the text in a JPEG, PNG or GIF picture. */
    public JsonNode recognize(byte[] picture) throws InterruptedException {
        return send("POST", RecognitionApi.PATH, picture);
    }

    private JsonNode send(String method, String path, byte[] body) throws InterruptedException {
        return ServiceClient.json("the neural service", service.send(method, path, Map.of(), body).body());
    }

    private static String path(int api, String model) {
        return "/v" + api + "/models/" + PercentEncoding.of(model);
    }

    @Override
    public void close() {
        service.close();
    }
}
