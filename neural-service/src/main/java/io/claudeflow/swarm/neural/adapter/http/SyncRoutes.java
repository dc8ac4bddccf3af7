package io.claudeflow.swarm.neural.adapter.http;

import io.claudeflow.swarm.kit.app.WorkerPool;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.JsonFields;
import io.claudeflow.swarm.kit.text.EnumNames;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.neural.model.BuiltInModels;
import io.claudeflow.swarm.neural.model.Comparison;
import io.claudeflow.swarm.neural.model.Limits;
import io.claudeflow.swarm.neural.model.ModelRegistry;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import io.claudeflow.swarm.neural.replication.ReplicaCommand;
import io.claudeflow.swarm.neural.replication.ReplicaReply;
import io.claudeflow.swarm.neural.replication.Replicas;
import io.claudeflow.swarm.neural.sync.Round;
import io.claudeflow.swarm.neural.sync.RoundLog;
import io.claudeflow.swarm.neural.sync.SampleStore;
import io.claudeflow.swarm.neural.training.SeriesDataset;
import io.claudeflow.swarm.neural.training.TrainingService;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Takes samples for the next round of synchronisation, and shows the last rounds. */
public record SyncRoutes(boolean enabled, ModelRegistry models, SampleStore samples, Replicas replicas, RoundLog log,
        WorkerPool workers) {
    private record Replica(int ordinal, String digest) {}

    private record Shown(long number, String model, String state, List<Integer> contributors,
            Map<Integer, String> refused,
            @Nullable Comparison comparison, int version, String sha256) {
        static Shown of(Round round) {
            var refused = new TreeMap<Integer, String>();
            round.refused().forEach((replica, why) -> refused.put(replica, EnumNames.pascal(why)));
            return new Shown(round.number(), round.model(), EnumNames.pascal(round.state()), round.contributors(),
                    refused, round.comparison(), round.version(), round.sha256());
        }
    }

    public Map<String, Endpoint> routes() {
        return Map.of("POST /v1/models/{name}/samples", Endpoint.json(this::add),
                "GET /v1/sync", new Endpoint(Endpoint.Access.PERSON, 0, Set.of(), _ -> workers.submit(this::status)));
    }

    private Future<?> add(Endpoint.Request request) {
        if (!enabled) {
            throw new SwarmException(NeuralCodes.CONFLICT,
                    "this swarm does not learn from samples; set spec.neural.trainingEnabled and spec.hiveMind.enabled");
        }
        var declared = models.find(request.model(), request.agent());
        if (Set.of(DeclaredModel.SWARM_LOAD, BuiltInModels.TASK_COSTS).contains(declared.name())) {
            throw new SwarmException(ErrorCode.FORBIDDEN,
                    declared.name() + " learns only from what the swarm itself measures");
        }
        return models.serveTensors(declared, null).compose(model -> workers.submit(() -> {
            var body = JsonFields.of(request.body());
            Bodies.oneOf(body, "series", "outcomes");
            var version = model.version();
            TrainingService.requireTrainable(model);
            var data = body.has("outcomes")
                    ? Bodies.outcomes(body)
                    : new SeriesDataset(Bodies.series(body),
                            version.signature().inputs().getFirst().width(),
                            version.signature().outputs().getFirst().width());
            data.check(version.type());
            if (data instanceof SeriesDataset) {
                Limits.range("window and horizon of " + model.name(), data.inputs() + data.outputs(), 1,
                        SeriesDataset.WIDEST_IN_ROUNDS);
            }
            samples.add(model.name(), data);
            return Map.of("name", model.name());
        }));
    }

    private HttpReply status() {
        var rounds = log.read().stream().map(Shown::of).toList();
        var statuses = replicas
                .askAll(new ReplicaCommand.ReadStatus(), ReplicaReply.Status.class, Duration.ofSeconds(3))
                .await();
        return HttpReply.json(200, Map.of("rounds", rounds, "replicas", IntStream.range(0, statuses.size())
                .filter(at -> statuses.get(at).succeeded())
                .mapToObj(at -> new Replica(at, statuses.get(at).result().digest()))
                .toList()));
    }
}
