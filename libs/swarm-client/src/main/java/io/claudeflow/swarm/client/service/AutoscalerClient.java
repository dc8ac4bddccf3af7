package io.claudeflow.swarm.client.service;

import static io.claudeflow.swarm.client.service.ServiceClient.NO_BODY;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.http.PercentEncoding;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Client of the autoscaler's HTTP API. */
public record AutoscalerClient(ServiceClient service) implements AutoCloseable {
    /** @param at null: the last one */
    public JsonNode decision(@Nullable String at) throws InterruptedException {
        return service.get("/v1/decision" + (at == null ? "" : "?at=" + PercentEncoding.of(at)));
    }

    public String trace() throws InterruptedException {
        return new String(service.send("GET", "/v1/trace", Map.of(), NO_BODY).body(), StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        service.close();
    }
}
