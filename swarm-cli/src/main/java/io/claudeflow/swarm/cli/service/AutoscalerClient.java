package io.claudeflow.swarm.cli.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.adapter.http.PercentEncoding;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Client of the autoscaler's HTTP API. */
public record AutoscalerClient(ServiceClient service) implements AutoCloseable {
    /** @param at null: the last one */
    public JsonNode decision(@Nullable String at) throws InterruptedException {
        return ServiceClient.json("the autoscaler",
                get("/v1/decision" + (at == null ? "" : "?at=" + PercentEncoding.of(at))));
    }

    public String trace() throws InterruptedException {
        return new String(get("/v1/trace"), StandardCharsets.UTF_8);
    }

    private byte[] get(String path) throws InterruptedException {
        return service.send("GET", path, Map.of(), new byte[0]).body();
    }

    @Override
    public void close() {
        service.close();
    }
}
