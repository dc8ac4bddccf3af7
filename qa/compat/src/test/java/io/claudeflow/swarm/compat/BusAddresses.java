package io.claudeflow.swarm.compat;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.compat.JsonSchemas.Direction;

/** Reads an AsyncAPI file: the addresses that clients of the event bus can use, and the messages that the swarm sends or receives there. */
final class BusAddresses {
    private BusAddresses() {}

    static void read(JsonNode document, Surface surface) {
        var schemas = new JsonSchemas(document, surface);
        for (var operation : document.path("operations")) {
            var channel = schemas.resolved(operation.path("channel"));
            var action = operation.path("action").asText();
            var direction = action.equals("send") ? Direction.OUTPUT : Direction.INPUT;
            var name = "bus " + action + " " + channel.path("address").asText();
            var element = surface.element(name);
            if (operation.has("reply")) {
                element.has("a reply");
            }
            for (var listed : channel.path("messages")) {
                var message = schemas.resolved(listed);
                schemas.read(name + " headers", message.path("headers"), direction);
                schemas.read(name + " body", message.path("payload"), direction);
            }
        }
    }
}
