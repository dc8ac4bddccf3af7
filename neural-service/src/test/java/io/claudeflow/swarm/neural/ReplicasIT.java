package io.claudeflow.swarm.neural;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.neural.adapter.bus.BusReplicas;
import io.claudeflow.swarm.neural.replication.ReplicaCommand;
import io.claudeflow.swarm.neural.replication.ReplicaReply;
import io.claudeflow.swarm.neural.training.Statistics;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicasIT {
    private static final String MODEL = "/v1/models/pattern-recognition-v1";
    private static final String ROW = "{'inputs': [{'name': 'x', 'datatype': 'FP32', 'shape': [1, 2], 'data': [1, 2]}]}";

    @TempDir
    private Path folder = Path.of("");

    private TestService secondary(TestService primary, int ordinal) {
        return new TestService(primary.vertx, ordinal, folder.resolve("replica-" + ordinal));
    }

    private static double factor(TestService replica) {
        return replica.post("/v2/models/m/infer", ROW).ok().at("/outputs/0/data/0").asDouble();
    }

    private static double[] waves(int period) {
        var random = new Random(period);
        return IntStream.range(0, 600).mapToDouble(at -> at % period + random.nextGaussian() / 10).toArray();
    }

    private static JsonNode round(TestService service, Predicate<JsonNode> wanted) {
        return Awaitility.await()
                .until(() -> service.get("/v1/sync")
                        .ok()
                        .path("rounds")
                        .valueStream()
                        .filter(round -> round.has("comparison"))
                        .filter(wanted)
                        .findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    @Test
    void aChangeAtAnyReplicaHoldsAtAllAndTheyServeWithoutThePrimary() {
        try (var primary = new TestService(folder); var one = secondary(primary, 1)) {
            one.post("/v1/models/m/versions", TestService.times(2)).ok();
            primary.post("/v1/models/m/versions", TestService.times(3)).ok();
            assertEquals(List.of(3.0, 3.0), List.of(factor(primary), factor(one)));
            one.post("/v1/models/m/versions?percent=200", TestService.times(4)).refused(400, "percent");
            one.post("/v1/models/m/rollback", "").ok();
            one.post("/v1/models/gone/versions", TestService.times(2)).ok();
            one.send("DELETE", "/v1/models/gone", TestService.PERSON, "").ok();
            one.post("/v2/models/gone/infer", ROW).refused(404, "gone");

            try (var late = secondary(primary, 2)) {
                primary.stop();
                assertEquals(List.of(2.0, 2.0), List.of(factor(one), factor(late)));
                one.post("/v1/models/m/rollback", "").refused(503, "neural-0");
            }
        }
    }

    @Test
    void replicasLearnAsMuchAsFromThePooledSamples() {
        try (var primary = new TestService(folder); var one = secondary(primary, 1); var two = secondary(primary, 2)) {
            one.send("POST", MODEL + "/samples", TestService.agent("ada"), Map.of("series", waves(7))).ok();
            two.post(MODEL + "/samples", Map.of("series", waves(11))).ok();

            var round = round(two, seen -> seen.path("contributors").size() == 2);
            assertEquals("Promoted", round.path("state").asText());
            var digests = one.get("/v1/sync").ok().findValuesAsText("digest");
            assertEquals(Collections.nCopies(3, digests.getFirst()), digests);

            primary.post(MODEL + "/training", Map.of("series", List.of(waves(7), waves(11)), "epochs", 0)).ok();
            var pooled = Awaitility.await()
                    .until(() -> one.get(MODEL).ok().at("/training/comparison/error"), JsonNode::isNumber);
            assertEquals(1, round.at("/comparison/error").asDouble() / pooled.asDouble(), 0.01);

            one.post(MODEL + "/samples", "{'series': [1, 2]}").refused(400, "series[0]");
            one.post("/v1/models/task-costs/samples", "{}").refused(403, "swarm itself");
        }
    }

    @Test
    void badContributionsAreRefusedAndCounted() {
        try (var primary = new TestService(folder)) {
            primary.get("/v2/models/pattern-recognition-v1").ok();
            var serving = primary.get(MODEL).ok().at("/versions/0/sha256").asText();
            var zeros = new Statistics(1, new double[48 * 48], new double[48 * 12]);
            var nan = zeros.plus(zeros);
            nan.xy()[5] = Double.NaN;
            var name = "pattern-recognition-v1";
            List<Future<ReplicaReply>> answers = List.of(
                    Future.failedFuture(new SwarmException(ErrorCode.INDETERMINATE, "killed")),
                    Future.succeededFuture(new ReplicaReply.Contribution(name, "earlier", zeros, zeros)),
                    Future.succeededFuture(new ReplicaReply.Contribution(name, serving, nan, zeros)),
                    Future.succeededFuture(new ReplicaReply.Contribution("other", serving, zeros, zeros)));
            IntStream.range(0, answers.size())
                    .forEach(at -> new BusReplicas(primary.bus, TestService.UID).serve(at + 1,
                            command -> command instanceof ReplicaCommand.Contribute
                                    ? answers.get(at)
                                    : Future.succeededFuture(new ReplicaReply.Status("", Map.of(name, "1"))))
                            .await());

            primary.post(MODEL + "/samples", Map.of("series", waves(7))).ok();

            var round = round(primary, _ -> true);
            assertEquals(List.of("Late", "Stale", "Invalid", "Foreign"),
                    round.path("refused").valueStream().map(JsonNode::asText).toList());
            assertEquals("Promoted [0]", round.path("state").asText() + " " + round.path("contributors"));
            var metrics = primary.get("/metrics").text();
            assertTrue(metrics.contains("swarm_neural_sync_refused_total{reason=\"Invalid\"}")
                    && metrics.contains("swarm_hivemind_sync_duration_count"), metrics);
        }
    }
}
