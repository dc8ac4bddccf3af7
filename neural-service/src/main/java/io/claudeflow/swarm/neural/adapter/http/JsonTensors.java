package io.claudeflow.swarm.neural.adapter.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.JsonFields;
import io.claudeflow.swarm.mesh.neural.DataType;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.command.InferenceProtocol;
import io.claudeflow.swarm.neural.model.Limits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Reads and writes tensors in the JSON of the Open Inference Protocol. */
final class JsonTensors {
    private static final int HIGHEST_RANK = 16;

    private JsonTensors() {}

    /** Throws Invalid. */
    static Tensor read(String field, JsonFields input, BinaryBody bytes) {
        var sizes = input.value("shape");
        if (sizes == null || !sizes.isArray() || sizes.size() > HIGHEST_RANK
                || !sizes.valueStream().allMatch(JsonNode::isInt)) {
            throw Limits.invalid(field + ".shape", "has to be a list of at most " + HIGHEST_RANK + " whole numbers");
        }
        var shape = sizes.valueStream().mapToLong(JsonNode::longValue).toArray();
        var type = InferenceProtocol.datatype(field, Bodies.required(input, "datatype", "the type of the elements"));
        var name = Bodies.required(input, "name", "the name of an input");
        var size = parameter(input, BinaryBody.SIZE);
        if (!size.isMissingNode()) {
            return new Tensor(name, type, shape, bytes.next(field, size));
        }
        input.require("data", "the list of elements");
        var data = input.value("data");
        var elements = data == null ? List.<JsonNode>of() : elements(field, data, shape);
        if (type == DataType.BYTES) {
            var texts = new ArrayList<String>(elements.size());
            elements.forEach(element -> texts.add(text(field, texts.size(), element)));
            return Tensor.ofTexts(name, texts, shape);
        }
        var numbers = new ArrayList<Number>(elements.size());
        elements.forEach(element -> numbers.add(number(field, numbers.size(), element, type)));
        return InferenceProtocol.tensor(field, name, type, shape, numbers);
    }

    /** One of the {@code parameters}, which belong to extensions; a missing node if it is absent. Unknown parameters are ignored. */
    static JsonNode parameter(JsonFields fields, String name) {
        return Objects.requireNonNullElse(fields.value("parameters"), MissingNode.getInstance()).path(name);
    }

    private static List<JsonNode> elements(String field, JsonNode data, long[] shape) {
        var nesting = new ArrayList<Integer>();
        for (var level = data; level.isArray(); level = level.path(0)) {
            nesting.add(level.size());
        }
        var elements = new ArrayList<JsonNode>();
        flatten(field, data, nesting, 0, elements);
        if (nesting.size() > 1 && regroups(nesting, shape, elements.size())) {
            throw Limits.invalid(field + ".data", "is nested as " + nesting + ", but its shape is "
                    + Arrays.toString(shape) + "; correct one of them, or send a flat list");
        }
        return elements;
    }

    private static void flatten(String field, JsonNode data, List<Integer> nesting, int depth, List<JsonNode> into) {
        if (depth == nesting.size()) {
            into.add(data);
        } else if (data.isArray() && data.size() == nesting.get(depth)) {
            for (var inner : data) {
                flatten(field, inner, nesting, depth + 1, into);
            }
        } else {
            throw Limits.invalid(field + ".data", "has rows of different lengths");
        }
    }

    /**
     * Whether the shape would cut the lists up. A list may hold several whole dimensions, and dimensions of size 1 may be left out. A wrong
     * number of elements is reported by the model's signature.
     */
    private static boolean regroups(List<Integer> nesting, long[] shape, int elements) {
        var counts = new HashSet<>(Set.of(1L));
        long count = 1;
        for (long size : shape) {
            count *= size;
            counts.add(count);
        }
        long lists = 1;
        for (int size : nesting) {
            lists *= size;
            if (count == elements && !counts.contains(lists)) {
                return true;
            }
        }
        return false;
    }

    private static String text(String field, int at, JsonNode element) {
        if (!element.isTextual()) {
            throw wrong(field, at, element, "a text");
        }
        return element.textValue();
    }

    private static Number number(String field, int at, JsonNode element, DataType type) {
        if (element.isNumber()) {
            return element.numberValue();
        }
        if (element.isBoolean() && type == DataType.BOOL) {
            return element.asInt();
        }
        if (element.isNull() && type.floating()) {
            return Double.NaN;
        }
        throw wrong(field, at, element, "a finite number");
    }

    private static SwarmException wrong(String field, int at, JsonNode element, String wanted) {
        return Limits.invalid(field + ".data[" + at + "]",
                "is " + JsonFields.shown(element) + ", and has to be " + wanted);
    }

    /** The elements, as something that Jackson writes as a flat list. */
    static Object data(Tensor tensor) {
        var type = tensor.datatype();
        var data = tensor.buffer();
        return switch (type) {
            case FP32 -> tensor.floats();
            case BYTES -> tensor.texts();
            default -> Stream.generate(() -> type.get(data))
                    .limit(data.remaining() / type.bytes())
                    .<Object>map(number -> type == DataType.BOOL ? number.intValue() != 0 : number)
                    .iterator();
        };
    }
}
