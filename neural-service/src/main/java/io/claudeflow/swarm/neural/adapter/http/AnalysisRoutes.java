package io.claudeflow.swarm.neural.adapter.http;

import io.claudeflow.swarm.kit.http.JsonFields;
import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.mesh.neural.NeuralCommand.Series;
import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.assignment.Planner;
import io.claudeflow.swarm.neural.command.CommandHandler;
import io.claudeflow.swarm.neural.embedding.Embedder;
import io.claudeflow.swarm.neural.model.Limits;
import io.claudeflow.swarm.neural.model.ModelType;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Patterns, forecasts, assignments and embeddings: models without tensors. */
public final class AnalysisRoutes {
    private static final double[] QUANTILES = {0.1, 0.5, 0.9};
    private static final Map<String, Boolean> BASE64 = new TreeMap<>(Map.of("float", false, "base64", true));

    private final CommandHandler commands;

    /** The shapes of OpenAI's API. */
    private record EmbeddingList(String object, String model, List<Embedding> data, Map<String, Integer> usage) {}

    private record Embedding(String object, int index, Object embedding) {}

    public AnalysisRoutes(CommandHandler commands) {
        this.commands = commands;
    }

    public Map<String, Endpoint> routes() {
        return Map.of("POST /v1/patterns",
                endpoint(body -> new NeuralCommand.FindPatterns(model(body), series(body),
                        Bodies.number(body, "sensitivity", 1))),
                "POST /v1/forecasts", endpoint(AnalysisRoutes::forecast), "POST /v1/assignments",
                endpoint(AnalysisRoutes::assign),
                "POST /v1/embeddings", Endpoint.json(this::embed));
    }

    private Endpoint endpoint(Function<JsonFields, NeuralCommand> reader) {
        return Endpoint.json(request -> {
            var body = JsonFields.of(request.body());
            return handle(request, body, reader.apply(body));
        });
    }

    private Future<NeuralReply> handle(Endpoint.Request request, JsonFields body, NeuralCommand command) {
        body.finish();
        return commands.handle(command, request.agent(), request.deadline());
    }

    private static @Nullable String model(JsonFields body) {
        return body.text("model", Bodies.NAME);
    }

    private static Series series(JsonFields body) {
        Bodies.oneOf(body, "series", "metric");
        var values = body.value("series");
        return values == null
                ? new Series.Metric(String.valueOf(body.text("metric", Bodies.NAME)))
                : new Series.Values(Bodies.numbers(body, "series", values));
    }

    private static NeuralCommand forecast(JsonFields body) {
        body.require("horizon", "the number of values to forecast");
        var levels = body.value("quantiles");
        return new NeuralCommand.Forecast(model(body), series(body),
                Objects.requireNonNullElse(body.number("horizon", 1, ModelType.WIDEST), 1),
                levels == null ? QUANTILES : Bodies.numbers(body, "quantiles", levels),
                body.number("season", 1, Integer.MAX_VALUE));
    }

    private static NeuralCommand assign(JsonFields body) {
        body.require("tasks", "a list of objects with name, type and size");
        var tasks = body.objects("tasks", Planner.MAX_ENTRIES);
        tasks.forEach(task -> task.require("name", "the task's name"));
        return new NeuralCommand.Assign(model(body), tasks.stream().map(Bodies::task).toList(),
                body.objects("agents", Planner.MAX_ENTRIES).stream().map(Bodies::agent).toList());
    }

    private Future<EmbeddingList> embed(Endpoint.Request request) {
        var body = JsonFields.of(request.body());
        body.require("input", "a text, or a list of texts");
        var texts = body.isText("input")
                ? List.of(body.textOrEmpty("input"))
                : body.list("input", Embedder.MAX_TEXTS, Embedder.MAX_TEXT_LENGTH);
        boolean base64 = Boolean.TRUE.equals(body.word("encoding_format", BASE64));
        var dimensions = body.number("dimensions", 1, Integer.MAX_VALUE);
        var _ = body.value("user");
        return handle(request, body, new NeuralCommand.Embed(model(body), texts))
                .map(NeuralReply.Embeddings.class::cast)
                .map(reply -> {
                    var data = new ArrayList<Embedding>();
                    reply.vectors()
                            .stream()
                            .map(vector -> shortened(vector, dimensions))
                            .forEach(vector -> data.add(new Embedding("embedding", data.size(),
                                    base64 ? Tensor.of("", vector).data() : vector)));
                    return new EmbeddingList("list", reply.model(), data,
                            Map.of("prompt_tokens", reply.tokens(), "total_tokens", reply.tokens()));
                });
    }

    /** As in OpenAI's API, a shorter vector consists of the first values, scaled to length 1. */
    private static float[] shortened(float[] vector, @Nullable Integer dimensions) {
        if (dimensions == null || dimensions == vector.length) {
            return vector;
        }
        Limits.range("dimensions", dimensions, 1, vector.length);
        double length = Math.sqrt(IntStream.range(0, dimensions).mapToDouble(at -> vector[at] * vector[at]).sum());
        var first = new float[dimensions];
        for (int at = 0; at < dimensions && length > 0; at++) {
            first[at] = (float) (vector[at] / length);
        }
        return first;
    }
}
