package io.claudeflow.swarm.client.service;

import static io.claudeflow.swarm.client.service.ServiceClient.NO_BODY;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.http.PercentEncoding;
import io.claudeflow.swarm.client.kube.KubeApi;
import java.util.List;
import java.util.Map;

/** Client of {@code /v1/knowledge} of the shared memory. */
public record KnowledgeClient(ServiceClient service) implements AutoCloseable {
    private static final String PATH = "/v1/knowledge";

    public JsonNode add(String text, List<String> basedOn) throws InterruptedException {
        var body = JsonNodeFactory.instance.objectNode().put("text", text);
        basedOn.forEach(body.putArray("basedOn")::add);
        return add(body);
    }

    /** Adds a finding with any fields of the API. */
    public JsonNode add(JsonNode finding) throws InterruptedException {
        return service.call("POST", PATH, Json.bytes(finding));
    }

    public JsonNode search(Map<String, String> query) throws InterruptedException {
        return service.get(PATH + KubeApi.query(query));
    }

    public JsonNode get(String id) throws InterruptedException {
        return service.get(PATH + "/" + PercentEncoding.of(id));
    }

    /** @param verb confirm, dispute, retract or vote */
    public JsonNode review(String id, String verb, String reason) throws InterruptedException {
        return service.call("POST", PATH + "/" + PercentEncoding.of(id) + "/" + verb,
                reason.isEmpty() ? NO_BODY : Json.bytes(JsonNodeFactory.instance.objectNode().put("reason", reason)));
    }

    @Override
    public void close() {
        service.close();
    }
}
