package io.claudeflow.swarm.neural.adapter.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.kit.http.JsonFields;
import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.neural.model.Limits;
import io.claudeflow.swarm.neural.training.Dataset;
import io.claudeflow.swarm.neural.training.OutcomeDataset;
import io.claudeflow.swarm.neural.training.SeriesDataset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the parts that bodies have in common. Checks types only; the features check ranges, also for the bus. */
final class Bodies {
    static final int NAME = 253;

    private Bodies() {}

    /** Returns the text. If the field is missing, reports that and returns an empty one. */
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

    /** Reads the outcomes. Call it last, because it throws the errors of all fields. */
    static Dataset outcomes(JsonFields body) {
        var outcomes = new ArrayList<OutcomeDataset.Outcome>();
        for (var outcome : body.objects("outcomes", OutcomeDataset.MAX_OUTCOMES)) {
            outcome.require("task", "an object with type and size");
            outcome.require("agent", "an object with name, type and load");
            outcome.require("seconds", "how long it took");
            var task = outcome.object("task");
            var agent = outcome.object("agent");
            if (task != null && agent != null) {
                outcomes.add(new OutcomeDataset.Outcome(task(task), agent(agent),
                        number(outcome, "seconds", 1)));
            }
        }
        body.finish();
        return new OutcomeDataset(outcomes);
    }

    /** Reads the series. Call it last, because it throws the errors of all fields. */
    static List<double[]> series(JsonFields body) {
        var given = body.value("series");
        var series = new ArrayList<double[]>();
        if (given != null && given.path(0).isArray()) {
            Limits.count("series", given.size(), 1, SeriesDataset.MAX_SERIES);
            given.forEach(one -> series.add(numbers(body, "series[" + series.size() + "]", one)));
        } else if (given != null) {
            series.add(numbers(body, "series", given));
        }
        body.finish();
        return series;
    }
}
