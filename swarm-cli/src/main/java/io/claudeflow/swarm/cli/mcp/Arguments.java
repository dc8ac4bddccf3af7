package io.claudeflow.swarm.cli.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The arguments of one call of a tool. The server has checked them against the tool's schema, so each has its type or is missing. */
record Arguments(ObjectNode json) {
    boolean has(String name) {
        return json.has(name);
    }

    @Nullable
    String text(String name) {
        return json.path(name).textValue();
    }

    List<String> texts(String name) {
        return json.path(name).valueStream().map(JsonNode::asText).toList();
    }

    boolean flag(String name) {
        return json.path(name).asBoolean();
    }

    /** Null unless it is true, for a field that a task lacks by default. */
    @Nullable
    Boolean trueOrNull(String name) {
        return flag(name) ? Boolean.TRUE : null;
    }

    long offset() {
        return json.path("offset").asLong();
    }
}
