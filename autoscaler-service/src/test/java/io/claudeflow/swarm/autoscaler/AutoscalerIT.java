package io.claudeflow.swarm.autoscaler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.cluster.MeshVertx;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.autoscaler.AutoscalerChannels;
import io.claudeflow.swarm.mesh.autoscaler.Fleet;
import io.claudeflow.swarm.mesh.autoscaler.LoadSample;
import io.claudeflow.swarm.mesh.autoscaler.ScalingDecision;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.hivemind.HivemindChannels;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.SwarmState;
import io.claudeflow.swarm.mesh.token.Tokens;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The whole service, with a fake hive-mind that has credentials and one register. */
class AutoscalerIT {
    private static final String UID = "uid";
    private static final String HOST = "127.50.1.1";
    private static final ScalingPolicy POLICY = new ScalingPolicy(1, 50,
            List.of(new ScalingPolicy.Metric("mine", ScalingPolicy.Target.AVERAGE_VALUE, 10, "")), "", 0,
            new ScalingPolicy.Prediction(null, 0, 0, 0), ScalingPolicy.Behavior.PREDICTIVE);

    private final Vertx vertx = MeshVertx.alone();
    private final Bus bus = new Bus(vertx);
    private final Tokens tokens = new Tokens();
    private final HttpClient client = HttpClient.newHttpClient();

    @AfterEach
    void stop() {
        client.close();
        vertx.close().await();
    }

    @Test
    void itDecidesExplainsAndContinuesWithTheSavedForecast(@TempDir Path folder) throws Exception {
        var saved = new HivemindReply.Register(Files.readString(Path.of("src/test/resources/golden/forecast-1.json")),
                1);
        bus.serve(HivemindChannels.replica(0), (request,
                _) -> Future.<HivemindReply>succeededFuture(request.command() instanceof HivemindCommand.ReadCredentials
                        ? new HivemindReply.Credentials(tokens.trust(), Map.of())
                        : saved))
                .await();
        var service = new AutoscalerVerticle(new Environment(
                Map.of(MeshVariables.CLUSTER, "demo", MeshVariables.CLUSTER_UID, UID, MeshVariables.POD_IP, HOST),
                folder));
        vertx.deployVerticle(service).await();
        bus.publish(HivemindChannels.STATE, new SwarmState(UID, 1, 1, 0, List.of(0), null, 0, Map.of(), 0, 0,
                SwarmState.Drain.NONE, List.of(), 1, 0, List.of(), List.of(), List.of()));
        Awaitility.await().until(() -> service.health().ready());
        assertEquals(503, send("PUT", "/v1/metrics/mine", "5").statusCode(), "no policy is known yet");
        assertThrows(SwarmException.class, this::decide, "no load has been heard yet");

        bus.publish(AutoscalerChannels.LOAD, new AutoscalerChannels.Load(UID,
                Fixtures.loadSample(1, 1, 0, 0, 0, 1, 0, List.of(), List.of(new LoadSample.Timing(3, 0, 2.5, null)),
                        Map.of())));
        Awaitility.await()
                .ignoreExceptions()
                .until(() -> Objects.requireNonNull(decide().forecast()).startSeconds() == 42);

        assertEquals(List.of(204, 400, 404), List.of(send("PUT", "/v1/metrics/mine", "400").statusCode(),
                send("PUT", "/v1/metrics/mine", "-1").statusCode(),
                send("PUT", "/v1/metrics/other", "1").statusCode()));
        assertEquals(40, decide().desired());
        assertTrue(send("GET", "/v1/decision", "").body().contains("mine asks for 40"));
        assertEquals(404, send("GET", "/v1/decision?at=1h", "").statusCode());
        assertTrue(send("GET", "/v1/trace", "").body().endsWith(",2.500\n"));
    }

    private ScalingDecision decide() {
        return bus
                .request(AutoscalerChannels.EVALUATE,
                        new AutoscalerChannels.Evaluate(UID, POLICY,
                                new Fleet(3, 3, 0, 1, Map.of(), Map.of(), false, null), Map.of()),
                        TraceContext.unsampled())
                .await();
    }

    private HttpResponse<String> send(String method, String path, String body) throws Exception {
        return client.send(HttpRequest.newBuilder(URI.create("http://" + HOST + ":" + MeshPorts.AUTOSCALER + path))
                .header("Authorization", "Bearer " + tokens.ofUser())
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
