package io.claudeflow.swarm.client.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads a collection page by page, because the scripts and results of all SwarmTasks together may be larger than the heap. */
public record PagedList(KubeApi api, String path, Map<String, String> query) {
    private static final int PAGE = 200;
    private static final int MAX_CELL_CHARS = 1_024;
    private static final int MAX_EXCERPT_CHARS = 200;
    private static final int MAX_EXCERPT_FIELDS = 20;
    /** The field of a SwarmTask's outline with the beginnings of its {@code prompt}, of its first {@code item} and of its answer's {@code fields}. */
    public static final String EXCERPT = "excerpt";

    /** Passes each object on, and returns the list's resource version. */
    public String forEach(Consumer<JsonNode> each) {
        return pages(KubeApi.PLAIN_JSON, page -> page.path("items").forEach(each));
    }

    /** The list as a {@link Table}. A long cell ends with dots, as one of several lines does. */
    public JsonNode table() {
        var table = JsonNodeFactory.instance.objectNode();
        var rows = table.putArray("rows");
        table.putObject("metadata").put("resourceVersion", pages(Table.ACCEPT, page -> {
            table.putIfAbsent("columnDefinitions", page.path("columnDefinitions"));
            page.path("rows").forEach(row -> rows.add(shortened(row)));
        }));
        return table;
    }

    private static JsonNode shortened(JsonNode row) {
        outline(row.path("object"));
        if (row.path("cells") instanceof ArrayNode cells) {
            for (int i = 0; i < cells.size(); i++) {
                var text = cells.get(i).asText();
                if (text.length() > MAX_CELL_CHARS) {
                    cells.set(i, text.substring(0, MAX_CELL_CHARS) + "...");
                }
            }
        }
        return row;
    }

    private String pages(String accept, Consumer<JsonNode> each) {
        var parameters = new LinkedHashMap<>(query);
        parameters.put("limit", String.valueOf(PAGE));
        while (true) {
            var page = api.get(path + KubeApi.query(parameters), accept);
            each.accept(page);
            var next = page.path("metadata").path("continue").asText("");
            if (next.isEmpty()) {
                return page.path("metadata").path("resourceVersion").asText("");
            }
            parameters.put("continue", next);
        }
    }

    /** The list for an overview: without managed fields, and SwarmTasks also without their content and their results. */
    public JsonNode outlines() {
        var list = JsonNodeFactory.instance.objectNode();
        var items = list.putArray("items");
        list.putObject("metadata").put("resourceVersion", forEach(item -> items.add(outline(item))));
        return list;
    }

    /** Reduces the object itself to its outline, and returns it. */
    public static JsonNode outline(JsonNode item) {
        remove(item.path("metadata"), "managedFields");
        remove(item.path("metadata").path("annotations"), "kubectl.kubernetes.io/last-applied-configuration");
        if (item.path("kind").asText().equals("SwarmTask")) {
            addExcerpt((ObjectNode) item);
            remove(item.path("spec"), "task", "subtasks", "parameters", "environment");
            remove(item.path("status"), "result");
        }
        return item;
    }

    private static void addExcerpt(ObjectNode task) {
        var step = task.at("/spec/subtasks/0");
        var excerpt = task.putObject(EXCERPT)
                .put("prompt", beginning(task.at("/spec/task").asText(step.path("task").asText())))
                .put("item", beginning(step.at("/items/0").asText()));
        // An API server sorts the properties, so only the required ones have their order.
        Stream.concat(step.at("/answer/required").valueStream().map(JsonNode::asText),
                step.at("/answer/properties").propertyStream().map(Map.Entry::getKey))
                .distinct()
                .limit(MAX_EXCERPT_FIELDS)
                .forEach(field -> excerpt.withArrayProperty("fields").add(beginning(field)));
    }

    private static String beginning(String text) {
        return text.codePoints()
                .limit(MAX_EXCERPT_CHARS)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static void remove(JsonNode parent, String... fields) {
        if (parent instanceof ObjectNode object) {
            object.remove(List.of(fields));
        }
    }
}
