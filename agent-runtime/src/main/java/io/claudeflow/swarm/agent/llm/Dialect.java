package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.agent.document.Document;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The JSON of one API. */
interface Dialect {
    static Dialect of(ModelApi api) {
        return switch (api) {
            case CHAT -> new ChatDialect();
            case RESPONSES -> new ResponsesDialect();
            case MESSAGES -> new MessagesDialect();
        };
    }

    /** Begins a request. Returns the list in it to which the messages are added. */
    ArrayNode begin(ObjectNode request, String system);

    /**
     * Adds an earlier reply, as it came, unless the provider would refuse it so.
     *
     * @param samePrefix whether the tools and the messages before it are still those that the model has seen
     */
    void reply(ArrayNode messages, JsonNode raw, boolean samePrefix);

    default void notice(ArrayNode messages, String text) {
        messages.addObject().put("role", "user").put("content", text);
    }

    void result(ArrayNode messages, Entry.Call call, String output, boolean error);

    /** Adds a PDF or a picture to a message of the user. */
    void attach(ObjectNode message, Document.Attachment attachment);

    /** A new block at the end of a message. Content that is a text becomes a block of that type first. */
    static ObjectNode addBlock(ObjectNode message, String textType) {
        var content = message.path("content");
        if (content.isTextual()) {
            message.putArray("content").addObject().put("type", textType).set("text", content);
        }
        return message.withArrayProperty("content").addObject();
    }

    /** Describes a tool in an element of {@code tools}. */
    void tool(ObjectNode element, Tool tool);

    /** Asks for an answer that fits the schema. */
    void format(ObjectNode request, JsonNode schema);

    Parsed read(JsonNode response);

    /**
     * @param reason the provider's word for why the model has stopped
     * @param refusal its explanation of a refusal; empty: none
     */
    record Parsed(JsonNode raw, String text, List<Entry.Call> calls, String reason, String refusal, long tokens) {}

    /** The elements of a list that have that type. */
    static Stream<JsonNode> ofType(JsonNode list, String type) {
        return list.valueStream().filter(element -> element.path("type").asText().equals(type));
    }

    static String text(Stream<JsonNode> parts) {
        return parts.map(part -> part.path("text").asText()).collect(Collectors.joining());
    }

    /** Arguments are JSON in a text, but some servers send the object itself. */
    static String arguments(JsonNode given) {
        return given.isTextual() ? given.asText() : given.toString();
    }

    /** llama.cpp and vLLM refuse a conversation with arguments that are not JSON. The call's result tells the model of its mistake. */
    static void replaceInvalidArguments(JsonNode call) {
        if (call instanceof ObjectNode fields
                && JsonValues.parse(arguments(call.path("arguments"))).filter(JsonNode::isObject).isEmpty()) {
            fields.put("arguments", "{}");
        }
    }
}
