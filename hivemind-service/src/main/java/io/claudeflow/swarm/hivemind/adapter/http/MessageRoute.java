package io.claudeflow.swarm.hivemind.adapter.http;

import io.claudeflow.swarm.hivemind.port.MessageRequests;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.JsonFields;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import java.util.Objects;

/** Handles {@code POST /v1/agents/{name}/messages}. */
final class MessageRoute {
    private static final int UUID_CHARS = 36;
    private static final int TOPIC = 253;
    private static final int TEXT = 65_536;

    private MessageRoute() {}

    static Future<HttpReply> serve(MessageRequests leader, ApiRequest request, MultiMap said) {
        var wait = Queries.wait(said);
        return leader.send(request.token(), draft(request.body(), request.id(), request.requestId()), wait)
                .map(delivered -> HttpReply.json(200, delivered));
    }

    /** @param fallback the request id when the body has none */
    static MessageRequests.Draft draft(Buffer body, String agent, String fallback) {
        var fields = JsonFields.of(body);
        var id = fields.text("requestId", UUID_CHARS);
        var topic = fields.text("topic", TOPIC);
        var text = fields.text("text", 0, TEXT);
        fields.require("text", "what the agent's script receives");
        fields.finish();
        return new MessageRequests.Draft(id == null ? fallback : id, agent, Objects.requireNonNullElse(topic, ""),
                Objects.requireNonNullElse(text, ""));
    }
}
