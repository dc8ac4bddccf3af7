package io.claudeflow.swarm.neural.adapter.http;

import io.claudeflow.swarm.kit.app.WorkerPool;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.JsonFields;
import io.claudeflow.swarm.neural.command.InferenceProtocol;
import io.claudeflow.swarm.neural.model.ModelRegistry;
import io.claudeflow.swarm.neural.model.ModelType;
import io.claudeflow.swarm.neural.model.Signature;
import io.claudeflow.swarm.neural.model.VersionHistory;
import io.claudeflow.swarm.neural.series.LoadHistory;
import io.claudeflow.swarm.neural.training.Dataset;
import io.claudeflow.swarm.neural.training.SeriesDataset;
import io.claudeflow.swarm.neural.training.TrainingService;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Lists, pushes, rolls back, trains and deletes models. Each change is answered with the model as it is then. */
public final class ModelRoutes {
    private static final int LARGEST_PUSH = 16 << 20;
    private static final int MAX_EPOCHS = 1_000;

    private final ModelRegistry models;
    private final TrainingService trainings;
    private final LoadHistory history;
    private final WorkerPool workers;

    public ModelRoutes(ModelRegistry models, TrainingService trainings, LoadHistory history, WorkerPool workers) {
        this.models = models;
        this.trainings = trainings;
        this.history = history;
        this.workers = workers;
    }

    public Map<String, Endpoint> routes() {
        return Map.of(
                "GET /v1/models",
                Endpoint.json(request -> Future.succeededFuture(list(request))),
                "GET /v1/models/{name}", Endpoint.json(request -> Future.succeededFuture(described(request))),
                "DELETE /v1/models/{name}",
                new Endpoint(Endpoint.Access.PERSON, 0, Set.of(),
                        request -> workers.submit(() -> delete(request.model()))),
                "POST /v1/models/{name}/versions", change(LARGEST_PUSH, this::push, "type", "percent"),
                "POST /v1/models/{name}/rollback",
                change(0,
                        request -> models.rollBack(request.model(), request.query().value("to", "versions", to -> to)),
                        "to"),
                "POST /v1/models/{name}/training", change(InferenceProtocol.MAX_REQUEST_BYTES, this::train),
                "POST /v1/models/{name}/training/pause",
                change(0, request -> trainings.pause(described(request).name())),
                "POST /v1/models/{name}/training/resume",
                change(0, request -> trainings.resume(described(request).name())));
    }

    private Endpoint change(int longestBody, Consumer<Endpoint.Request> change, String... parameters) {
        return new Endpoint(Endpoint.Access.PERSON, longestBody, Set.of(parameters), request -> workers.submit(() -> {
            request.deadline().check();
            change.accept(request);
            return HttpReply.json(200, described(request));
        }));
    }

    /** {@code object} and {@code data} are the list that OpenAI's clients read. */
    private Map<String, Object> list(Endpoint.Request request) {
        var all = models.list(request.agent())
                .stream()
                .map(model -> ModelResponse.of(model, models, trainings))
                .toList();
        var data = all.stream()
                .map(model -> Map.of("id", model.name(), "object", "model", "owned_by", "swarm", "created",
                        model.versions().isEmpty() ? 0 : model.versions().getFirst().created().getEpochSecond()))
                .toList();
        return Map.of("models", all, "object", "list", "data", data);
    }

    private ModelResponse described(Endpoint.Request request) {
        return ModelResponse.of(models.find(request.model(), request.agent()), models, trainings);
    }

    private HttpReply delete(String model) {
        trainings.forget(model);
        models.delete(model);
        return HttpReply.json(200, Map.of("name", model));
    }

    private void push(Endpoint.Request request) {
        var words = Stream.of(ModelType.values()).map(ModelType::word).toList();
        var type = request.query()
                .value("type", String.join(", ", words), word -> words.contains(word) ? ModelType.of(word) : null);
        var percent = request.query().number("percent", 0, VersionHistory.ALL);
        request.query().finish();
        models.push(request.model(), type, request.body().getBytes(),
                Objects.requireNonNullElse(percent, VersionHistory.ALL));
    }

    private void train(Endpoint.Request request) {
        var body = JsonFields.of(request.body());
        Bodies.oneOf(body, "series", "metric", "outcomes");
        int epochs = Objects.requireNonNullElse(body.number("epochs", 0, MAX_EPOCHS), TrainingService.EPOCHS);
        trainings.start(request.model(),
                serving -> body.has("outcomes") ? Bodies.outcomes(body) : series(body, serving),
                epochs);
    }

    private Dataset series(JsonFields body, Signature serving) {
        int window = Objects.requireNonNullElse(body.number("window", 2, ModelType.WIDEST),
                serving.inputs().getFirst().width());
        int horizon = Objects.requireNonNullElse(body.number("horizon", 1, ModelType.WIDEST),
                serving.outputs().getFirst().width());
        var metric = body.text("metric", Bodies.NAME);
        var series = Bodies.series(body);
        return new SeriesDataset(
                metric == null ? series : List.of(history.series(metric, SeriesDataset.shortest(window, horizon))),
                window, horizon);
    }
}
