package io.claudeflow.swarm.neural.adapter.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.kit.http.JsonFields;
import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the parts that bodies have in common. Checks types only; the features check ranges, also for the bus. */
final class Bodies {
    static final int NAME = 253;

    private Bodies() {}

    /** Empty if it is missing, which is reported. */
    static String required(JsonFields fields, String name, String what) {
        fields.require(name, what);
        return optional(fields, name);
    }

    static double number(JsonFields fields, String name, double otherwise) {
        var value = fields.value(name);
        if (value != null && !value.isNumber()) {
            fields.wrong(name, "is " + JsonFields.shown(value) + ", and has to be a number");
        }
        return value == null ? otherwise : value.doubleValue();
    }

    static double[] numbers(JsonFields fields, String name, JsonNode list) {
        if (!list.isArray()) {
            fields.wrong(name, "is " + JsonFields.shown(list) + ", and has to be a list of numbers");
            return new double[0];
        }
        IntStream.range(0, list.size())
                .filter(at -> !list.get(at).isNumber())
                .findFirst()
                .ifPresent(at -> fields.wrong(name + "[" + at + "]",
                        "is " + JsonFields.shown(list.get(at)) + ", and has to be a number"));
        return list.valueStream().mapToDouble(JsonNode::doubleValue).toArray();
    }

    /** Reports an error unless exactly one of the fields is there. */
    static void oneOf(JsonFields fields, String... names) {
        if (Stream.of(names).filter(fields::has).count() != 1) {
            fields.wrong(names[0], "exactly one has to be given of " + String.join(", ", names));
        }
    }

    static NeuralCommand.Task task(JsonFields fields) {
        return new NeuralCommand.Task(optional(fields, "name"), optional(fields, "type"), number(fields, "size", 1));
    }

    static NeuralCommand.Agent agent(JsonFields fields) {
        return new NeuralCommand.Agent(required(fields, "name", "the agent's name"), optional(fields, "type"),
                number(fields, "load", 0));
    }

    private static String optional(JsonFields fields, String name) {
        return Objects.requireNonNullElse(fields.text(name, NAME), "");
    }
}
