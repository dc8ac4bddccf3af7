package io.claudeflow.swarm.jobs.table.answers;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.HashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Names the elements of the lists in a run's answer by their values, as the model gave them. Such a name stays the same if a person corrects a value, if
 * another answer has the element at another position, or if it has the fields in another order. The names are stored with corrections and in workbooks,
 * so their form must not change.
 */
public final class ModelElements {
    /** A number that ends with more zeros keeps its exponent. */
    private static final int MAX_ZEROS = 20;

    private final JsonNode run;
    private final Map<String, String> namesByPointer = new HashMap<>();
    private @Nullable JsonNode answer;

    /** Creating a mapper takes long, and a table without lists needs none. */
    private static final class Mapper {
        static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
    }

    /** @param run has the answer of the model in {@code modelResult} if its {@code result} was corrected */
    public ModelElements(JsonNode run) {
        this.run = run;
    }

    /**
     * Returns one line of JSON for each element that the pointer passes or names, the outermost first. The text is empty if the pointer leads into no
     * list.
     */
    public String at(String pointer) {
        if (pointer.isEmpty()) {
            return "";
        }
        var lines = new StringJoiner("\n");
        var node = answer();
        var passed = "";
        for (var rest = JsonPointer.compile(pointer); !rest.matches(); rest = rest.tail()) {
            passed += AnswerPart.step(rest.getMatchingProperty());
            if (node.isArray()) {
                var element = node.path(rest.getMatchingIndex());
                lines.add(namesByPointer.computeIfAbsent(passed, _ -> canonical(element).toString()));
                node = element;
            } else {
                node = node.path(rest.getMatchingProperty());
            }
        }
        return lines.toString();
    }

    /** Returns the line of each element of each list. */
    public Stream<String> all() {
        return elementsIn(answer()).map(element -> canonical(element).toString());
    }

    private static Stream<JsonNode> elementsIn(JsonNode value) {
        return Stream.concat(value.isArray() ? value.valueStream() : Stream.empty(),
                value.valueStream().flatMap(ModelElements::elementsIn));
    }

    private JsonNode answer() {
        if (answer == null) {
            try {
                answer = Mapper.JSON.readTree(run.path("modelResult").asText(run.path("result").asText("")));
            } catch (JsonProcessingException notJson) {
                answer = MissingNode.getInstance();
            }
        }
        return answer;
    }

    /** Sorts the fields of an object by their names, and leaves out the fields that are null, empty or a list. */
    private static JsonNode canonical(JsonNode value) {
        if (value.isNumber()) {
            var number = value.decimalValue().stripTrailingZeros();
            return DecimalNode.valueOf(number.scale() < 0 && number.scale() > -MAX_ZEROS ? number.setScale(0) : number);
        } else if (!value.isObject()) {
            return value;
        }
        var fields = new TreeMap<String, JsonNode>();
        value.forEachEntry((name, field) -> fields.put(name, canonical(field)));
        fields.values().removeIf(field -> field.isNull() || field.isArray() || field.isObject() && field.isEmpty());
        return JsonNodeFactory.instance.objectNode().setAll(fields);
    }
}
