package io.claudeflow.swarm.jobs.table.results;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.corrections.Edit;
import io.claudeflow.swarm.jobs.corrections.FieldName;
import io.claudeflow.swarm.jobs.table.answers.ModelElements;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What {@code swarm task correct} is to do with one item. docs/reference/corrections.md describes the JSON.
 *
 * @param origin the beginning of the error messages about this request
 */
public record EditRequest(String origin, JsonNode json) {
    private static final Set<String> KEYS = Set.of("item", "values", "confirm", "undo", "row", "element");

    /** Throws Invalid. */
    public EditRequest {
        Usage.require(json.isObject() && (json.path("item").isTextual() || json.path("item").isNumber()),
                origin + "has to be an object such as {\"item\": \"a.pdf\", \"values\": {\"total\": 12.5}, \"confirm\": true}");
        json.forEachEntry((key, _) -> Usage.require(KEYS.contains(key),
                origin + "has the unknown key " + key + "; put the fields into \"values\""));
        Usage.require(!json.has("values") || json.path("values").isObject(), origin + "values has to be an object");
        for (var key : List.of("confirm", "undo")) {
            var given = json.path(key);
            Usage.require(given.isMissingNode() || given.isBoolean()
                    || given.isArray() && given.valueStream().allMatch(JsonNode::isTextual),
                    origin + key + " has to be true, or a list of fields");
        }
    }

    /** @param words each is FIELD=VALUE, or a field to confirm or to undo */
    public static EditRequest of(String item, List<String> words, boolean confirm, boolean undo) {
        var json = JsonNodeFactory.instance.objectNode().put("item", item);
        var values = json.putObject("values");
        var named = json.arrayNode();
        for (var word : words) {
            int sign = word.indexOf('=');
            Usage.require(sign > 0 ? !undo : confirm || undo,
                    undo ? "--undo takes fields without values" : "write " + word + " as FIELD=VALUE");
            if (sign > 0) {
                values.put(word.substring(0, sign), word.substring(sign + 1));
            } else {
                named.add(word);
            }
        }
        if (confirm || undo) {
            json.set(confirm ? "confirm" : "undo", named.isEmpty() ? json.booleanNode(true) : named);
        }
        return new EditRequest("", json);
    }

    /** @param confirm whether a line that does not say so confirms its item */
    public static List<EditRequest> ofLines(String text, boolean confirm) {
        var requests = new ArrayList<EditRequest>();
        var lines = text.replaceFirst("^\\x{FEFF}", "").lines().toList();
        for (int at = 0; at < lines.size(); at++) {
            if (!lines.get(at).isBlank()) {
                var json = Answers.read(lines.get(at));
                if (confirm && json instanceof ObjectNode object) {
                    object.putIfAbsent("confirm", object.booleanNode(true));
                }
                requests.add(new EditRequest("line " + (at + 1) + ": ", json));
            }
        }
        return requests;
    }

    public String item() {
        return json.path("item").asText();
    }

    /** @param at the position of the item's run */
    public List<Edit> edits(int at, JsonNode run) {
        Usage.require(!json.has("element")
                || new ModelElements(run).at(json.path("row").asText()).equals(json.path("element").asText()),
                origin + "the answer for " + item() + " has changed since this row was read; read the table again");
        var answer = Answers.read(run.path("result").asText());
        var edits = new ArrayList<Edit>();
        pointers("undo", answer).forEach(pointer -> edits.add(Edit.undo(at, pointer)));
        json.path("values")
                .forEachEntry(
                        (field, value) -> edits.add(new Edit.Correct(at, FieldName.pointer(field, answer), value)));
        pointers("confirm", answer).forEach(pointer -> edits.add(Edit.confirm(at, pointer)));
        return edits;
    }

    private Stream<String> pointers(String key, JsonNode answer) {
        return json.path(key).asBoolean() ? Stream.of("") : json.path(key).valueStream().map(field -> {
            var pointer = FieldName.pointer(field.asText(), answer);
            // A row has a cell for each field that any answer has, but a person may have mistyped the name.
            Usage.require(
                    field.asText().startsWith("/") || !answer.isContainerNode() || !answer.at(pointer).isMissingNode(),
                    origin + "the answer for " + item() + " has no value " + field.asText());
            return pointer;
        });
    }
}
