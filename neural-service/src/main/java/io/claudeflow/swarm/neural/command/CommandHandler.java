package io.claudeflow.swarm.neural.command;

import io.claudeflow.swarm.kit.app.WorkerPool;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.mesh.neural.NeuralCommand.Series;
import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.claudeflow.swarm.neural.assignment.Planner;
import io.claudeflow.swarm.neural.embedding.Embedder;
import io.claudeflow.swarm.neural.inference.InferenceService;
import io.claudeflow.swarm.neural.model.Limits;
import io.claudeflow.swarm.neural.model.ModelRegistry;
import io.claudeflow.swarm.neural.model.ModelType;
import io.claudeflow.swarm.neural.model.ServedModel;
import io.claudeflow.swarm.neural.model.Signature;
import io.claudeflow.swarm.neural.replication.ReplicaCommand;
import io.claudeflow.swarm.neural.replication.ReplicaReply;
import io.claudeflow.swarm.neural.replication.Replicas;
import io.claudeflow.swarm.neural.series.Forecaster;
import io.claudeflow.swarm.neural.series.LoadHistory;
import io.claudeflow.swarm.neural.series.Patterns;
import io.claudeflow.swarm.neural.work.Deadline;
import io.vertx.core.Future;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Checks a command, chooses its model, and has the answer computed. */
public final class CommandHandler {
    private static final int MAX_QUANTILES = 21;

    private final ModelRegistry models;
    private final InferenceService inference;
    private final Embedder embedder;
    private final LoadHistory history;
    private final WorkerPool workers;
    private final WorkerPool embedders;
    private final Replicas replicas;

    public CommandHandler(ModelRegistry models, InferenceService inference, LoadHistory history,
            WorkerPool workers, WorkerPool embedders, Replicas replicas) {
        this.models = models;
        this.inference = inference;
        this.embedder = new Embedder(inference);
        this.history = history;
        this.workers = workers;
        this.embedders = embedders;
        this.replicas = replicas;
    }

    /**
     * Neither blocks nor throws; the future completes on any thread.
     *
     * @param agent who asks; null: a person or a member of the bus
     */
    public Future<NeuralReply> handle(NeuralCommand command, @Nullable String agent, Deadline deadline) {
        try {
            return switch (command) {
                case NeuralCommand.DeclareModels(var wanted) ->
                    replicas.ask(Replicas.PRIMARY, new ReplicaCommand.Declare(wanted), ReplicaReply.Declared.class,
                            Deadline.USUAL).map(declared -> new NeuralReply.Models(declared.models()));
                case NeuralCommand.Infer infer ->
                    models.serveTensors(models.find(infer.model(), agent), infer.version())
                            .compose(model -> infer(model, infer, deadline));
                case NeuralCommand.FindPatterns(var name, var series, var sensitivity) ->
                    compute(ModelType.PATTERN_RECOGNITION, name,
                            agent, model -> patterns(model, values(series),
                                    Objects.requireNonNullElse(sensitivity, 1.0), deadline));
                case NeuralCommand.Forecast forecast -> compute(ModelType.PREDICTION,
                        forecast.model() == null && forecast.series() instanceof Series.Metric
                                ? DeclaredModel.SWARM_LOAD
                                : forecast.model(),
                        agent, model -> forecast(model, forecast, deadline));
                case NeuralCommand.Assign(var name, var tasks, var agents) ->
                    compute(ModelType.OPTIMIZATION, name, agent,
                            model -> new NeuralReply.Plan(model.name(), model.version().number(),
                                    Planner.plan(inference.predictor(model, deadline), tasks, agents)));
                case NeuralCommand.Embed(var name, var texts) -> {
                    Embedder.check(texts);
                    yield compute(ModelType.EMBEDDING, name, agent, model -> embedder.embed(model, texts, deadline));
                }
                case NeuralCommand.Rerank(var name, var query, var texts) -> {
                    Embedder.check("query", query);
                    Embedder.check(texts);
                    yield compute(ModelType.EMBEDDING, name, agent,
                            model -> embedder.rerank(model, query, texts, deadline));
                }
            };
        } catch (RuntimeException e) {
            return Future.failedFuture(e);
        }
    }

    private Future<NeuralReply> infer(ServedModel model, NeuralCommand.Infer command, Deadline deadline) {
        var wanted = command.outputs();
        List<String> names = wanted.isEmpty()
                ? List.of()
                : model.version().signature().outputs().stream().map(Signature.TensorSpec::name).toList();
        if (!names.containsAll(wanted) || wanted.size() > names.size()) {
            throw Limits.invalid("outputs", "is " + wanted + "; the model has " + names);
        }
        return inference.infer(model, command.inputs(), deadline)
                .map(outputs -> new NeuralReply.Inference(model.name(), model.version().number(),
                        wanted.isEmpty()
                                ? outputs
                                : wanted.stream().map(name -> outputs.get(names.indexOf(name))).toList()));
    }

    private Future<NeuralReply> compute(ModelType type, @Nullable String name, @Nullable String agent,
            Function<ServedModel, NeuralReply> answer) {
        return models.serve(name == null ? models.preferred(type, agent) : models.find(name, agent), null)
                .compose(model -> {
                    if (model.version().type() != type) {
                        throw Limits.invalid("model", model.name() + " is of type " + model.version().type().word()
                                + ", and this needs " + type.word());
                    }
                    return (type == ModelType.EMBEDDING ? embedders : workers).submit(() -> answer.apply(model));
                });
    }

    private NeuralReply patterns(ServedModel model, double[] series, double sensitivity, Deadline deadline) {
        Limits.range("sensitivity", sensitivity, 0.1, 10);
        var found = Patterns.of(inference.predictor(model, deadline), series, sensitivity);
        return new NeuralReply.Patterns(model.name(), model.version().number(), found.anomalies(), found.trend(),
                found.season(), found.changePoints());
    }

    private NeuralReply forecast(ServedModel model, NeuralCommand.Forecast command, Deadline deadline) {
        Limits.range("horizon", command.horizon(), 1, ModelType.WIDEST);
        Limits.count("quantiles", command.quantiles().length, 1, MAX_QUANTILES);
        Arrays.stream(command.quantiles()).forEach(level -> Limits.range("quantiles", level, 0.01, 0.99));
        var series = values(command.series());
        var season = command.season();
        if (season != null && (season < 1 || season >= series.length)) {
            throw Limits.invalid("season", "is " + season + "; it has to be at least 1, and less than the "
                    + series.length + " values of the series");
        }
        var forecaster = new Forecaster(inference.predictor(model, deadline), series, command.horizon(), season);
        return new NeuralReply.Quantiles(model.name(), model.version().number(),
                forecaster.quantiles(command.quantiles()),
                forecaster.method(), forecaster.weights(), forecaster.season());
    }

    private double[] values(Series series) {
        return switch (series) {
            case Series.Metric(var name) -> history.series(name, Forecaster.MIN_SERIES_LENGTH);
            case Series.Values(var values) -> {
                Limits.series("series", values, Forecaster.MIN_SERIES_LENGTH);
                yield values;
            }
        };
    }
}
