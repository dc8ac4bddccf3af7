package io.claudeflow.swarm.client.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.http.PercentEncoding;
import io.claudeflow.swarm.client.kube.KubeApi;
import java.util.List;
import java.util.Map;

/** Client of {@code /v1/knowledge} of the shared memory. */
public final class KnowledgeClient implements AutoCloseable {
    private static final String PATH = "/v1/knowledge";
    private static final byte[] NOTHING = {};

    private final ServiceClient service;

    public KnowledgeClient(ServiceClient service) {
        this.service = service;
    }

    public JsonNode add(String text, List<String> basedOn) throws InterruptedException {
        var body = JsonNodeFactory.instance.objectNode().put("text", text);
        basedOn.forEach(body.putArray("basedOn")::add);
        return add(body);
    }

    /** Adds a finding with any fields of the API. */
    public JsonNode add(JsonNode finding) throws InterruptedException {
        return send("POST", PATH, Json.bytes(finding));
    }

    public JsonNode search(Map<String, String> query) throws InterruptedException {
        return send("GET", PATH + KubeApi.query(query), NOTHING);
    }

    public JsonNode get(String id) throws InterruptedException {
        return send("GET", PATH + "/" + PercentEncoding.of(id), NOTHING);
    }

    /** @param verb confirm, dispute, retract or vote */
    public JsonNode review(String id, String verb, String reason) throws InterruptedException {
        return send("POST", PATH + "/" + PercentEncoding.of(id) + "/" + verb,
                reason.isEmpty() ? NOTHING : Json.bytes(JsonNodeFactory.instance.objectNode().put("reason", reason)));
    }

    private JsonNode send(String method, String path, byte[] body) throws InterruptedException {
        return ServiceClient.json("the memory", service.send(method, path, Map.of(), body).body());
    }

    @Override
    public void close() {
        service.close();
    }
}
