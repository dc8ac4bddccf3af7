package io.claudeflow.swarm.tables.book;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.tables.xlsx.Value;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The answer for an item of an earlier run, as the cells of a workbook show it now. It lacks the rows and columns that a person has deleted.
 *
 * @param content the SHA-256 of the item
 * @param answer has the form of the model's answer. An empty cell is null, and a date is a text in ISO 8601
 */
public record EarlierAnswer(String item, String content, JsonNode answer) {
    /** Puts the cells of one item together, from all sheets. */
    static final class Builder {
        private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
        private static final String ROOT = "answer";

        private final String item;
        private final String content;
        private final ObjectNode holder = JSON.objectNode();
        /** The index of each element in its list, by the list's path and by what identifies the element. */
        private final Map<List<?>, Integer> indexes = new HashMap<>();

        Builder(String item, String content) {
            this.item = item;
            this.content = content;
        }

        /** @param path the JSON pointer of the cell's column, with a star for each index */
        void add(Subject subject, String path, Value value) {
            var steps = (ROOT + path).split("/", -1);
            var elements = subject.element().lines().toList();
            JsonNode parent = holder;
            for (int at = 0, depth = 0; at < steps.length; at++) {
                Supplier<JsonNode> fresh = at + 1 == steps.length
                        ? () -> json(value)
                        : steps[at + 1].equals("*") ? JSON::arrayNode : JSON::objectNode;
                if (parent instanceof ObjectNode object) {
                    var field = steps[at].replace("~1", "/").replace("~0", "~");
                    if (!object.hasNonNull(field)) {
                        object.set(field, fresh.get());
                    }
                    parent = object.path(field);
                } else if (parent instanceof ArrayNode list && depth < elements.size()) {
                    depth++;
                    var key = List.of(List.of(steps).subList(0, at), elements.subList(0, depth),
                            subject.occurrences().stream().limit(depth).toList());
                    parent = list.path(indexes.computeIfAbsent(key, _ -> list.add(fresh.get()).size() - 1));
                } else {
                    // The row stands for an empty list.
                    return;
                }
            }
        }

        private static JsonNode json(Value value) {
            return switch (value.kind()) {
                case EMPTY, ERROR -> JSON.nullNode();
                case TEXT -> JSON.textNode(value.text());
                case NUMBER -> JSON.numberNode(new BigDecimal(value.text()));
                case TRUTH -> JSON.booleanNode(Boolean.parseBoolean(value.text()));
            };
        }

        EarlierAnswer build() {
            return new EarlierAnswer(item, content, holder.path(ROOT));
        }
    }
}
