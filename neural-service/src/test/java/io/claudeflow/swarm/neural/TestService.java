package io.claudeflow.swarm.neural;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.cluster.MeshVertx;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.hivemind.HivemindChannels;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.SwarmState;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.mesh.neural.NeuralChannels;
import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.claudeflow.swarm.mesh.neural.NeuralVariables;
import io.claudeflow.swarm.mesh.token.Tokens;
import io.claudeflow.swarm.neural.adapter.onnx.GraphBuilder;
import io.claudeflow.swarm.neural.model.Signature;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/** The service with real models, and a fake hive-mind with credentials and one register. */
final class TestService implements AutoCloseable {
    /** A model of 400 MB can take more than a minute to load while the tests of other modules run. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    static final String UID = "uid";
    private static final AtomicInteger HOSTS = new AtomicInteger();
    private static final Tokens TOKENS = new Tokens();
    /** All tests in a JVM share this token. */
    static final String PERSON = TOKENS.ofUser(Instant.now().plus(Duration.ofDays(1)));

    final String host = "127.49.0." + HOSTS.incrementAndGet();
    final Vertx vertx;
    final Bus bus;
    private final int ordinal;
    private HivemindReply.Register register = new HivemindReply.Register("", 0);
    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final NeuralVerticle service;

    record Answer(int status, String text) {
        JsonNode json() {
            try {
                return Json.MAPPER.readTree(text);
            } catch (IOException e) {
                throw new AssertionError(text, e);
            }
        }

        JsonNode ok() {
            assertEquals(200, status, text);
            return json();
        }

        void refused(int expected, String words) {
            assertEquals(expected, status, text);
            assertTrue(json().path("detail").asText().contains(words), text);
        }
    }

    TestService(Path folder, DeclaredModel... models) {
        this(MeshVertx.alone(), 0, folder, models);
    }

    /** One of the replicas on that bus; closing the first one closes the bus. */
    TestService(Vertx vertx, int ordinal, Path folder, DeclaredModel... models) {
        this(vertx, ordinal, folder, Map.of(), models);
    }

    /** @param variables are added to the service's environment */
    TestService(Vertx vertx, int ordinal, Path folder, Map<String, String> variables, DeclaredModel... models) {
        this.vertx = vertx;
        this.ordinal = ordinal;
        bus = new Bus(vertx);
        var all = new HashMap<>(variables);
        all.putAll(Map.of(MeshVariables.CLUSTER, "demo",
                MeshVariables.CLUSTER_UID, UID, MeshVariables.POD_IP, host,
                MeshVariables.POD_NAME, "demo-neural-" + ordinal, NeuralVariables.SYNC_INTERVAL, "500ms",
                NeuralVariables.DATA, "/", NeuralVariables.TRAINING, "true", NeuralVariables.ACCELERATION,
                "wasm-simd"));
        service = new NeuralVerticle(new Environment(all, folder));
        if (ordinal == 0) {
            bus.serve(HivemindChannels.replica(0), (request, _) -> Future.succeededFuture(hivemind(request.command())))
                    .await();
        }
        var started = vertx.deployVerticle(service);
        if (ordinal > 0) {
            Awaitility.await().until(() -> declare(models).isEmpty() && started.isComplete());
        }
        started.await();
        bus.publish(HivemindChannels.STATE, state(0));
        declare(models);
        Awaitility.await().until(() -> service.health().ready());
    }

    private HivemindReply hivemind(HivemindCommand command) {
        return switch (command) {
            case HivemindCommand.ReadRegister _ -> register;
            case HivemindCommand.WriteRegister write -> {
                register = new HivemindReply.Register(write.value(), write.expected() + 1);
                yield register;
            }
            case HivemindCommand.ReadDurations _ -> new HivemindReply.StepDurations(List.of());
            default -> new HivemindReply.Credentials(TOKENS.trust(), Map.of("ada", "ada", "bob", "bob"));
        };
    }

    void stop() {
        service.shutdown(Duration.ofSeconds(10)).await();
    }

    static SwarmState state(int queued) {
        return new SwarmState(UID, 1, 1, 0, List.of(0), null, 0, Map.of(), queued, 0, SwarmState.Drain.NONE, List.of(),
                1, 0, List.of(), List.of(), List.of());
    }

    static String agent(String name) {
        return TOKENS.of(name, name);
    }

    /** A model that multiplies rows of two numbers. */
    static byte[] times(double factor) {
        var graph = new GraphBuilder();
        graph.output("y", graph.apply("Mul", graph.input("x", Signature.ANY, 2), graph.constant(factor)), Signature.ANY,
                2);
        return graph.build();
    }

    /** Waits until none is loading; returns the problems, a line each. */
    String declare(DeclaredModel... models) {
        return Awaitility.await()
                .atMost(TIMEOUT)
                .until(() -> ((NeuralReply.Models) ask(new NeuralCommand.DeclareModels(List.of(models)))).models()
                        .values(),
                        states -> states.stream().noneMatch(status -> status.state() == NeuralReply.ModelState.LOADING))
                .stream()
                .map(NeuralReply.ModelStatus::problem)
                .sorted()
                .collect(Collectors.joining("\n"))
                .strip();
    }

    /** Both directions pass through JSON, as between processes. */
    NeuralReply ask(NeuralCommand command) {
        try {
            var request = Json.MAPPER.readValue(Json.MAPPER.writeValueAsBytes(new NeuralCommand.Request(UID, command)),
                    NeuralCommand.Request.class);
            var reply = bus.request(NeuralChannels.SERVICE, request, TraceContext.root()).await();
            return Json.MAPPER.readValue(Json.MAPPER.writerFor(NeuralReply.class).writeValueAsBytes(reply),
                    NeuralReply.class);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    Answer get(String path) {
        return send("GET", path, PERSON, "");
    }

    Answer post(String path, Object body) {
        return send("POST", path, PERSON, body);
    }

    /** @param body bytes, JSON with single quotes, or something to be written as JSON */
    Answer send(String method, String path, String token, Object body) {
        try {
            var bytes = switch (body) {
                case byte[] raw -> raw;
                case String text -> text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
                default -> Json.MAPPER.writeValueAsBytes(body);
            };
            var uri = URI.create("http://" + host + ":"
                    + (path.equals("/metrics") ? MeshPorts.MONITORING : MeshPorts.NEURAL) + path);
            var response = client.send(HttpRequest.newBuilder(uri)
                    .timeout(TIMEOUT)
                    .header("Authorization", "Bearer " + token)
                    .method(method, HttpRequest.BodyPublishers.ofByteArray(bytes))
                    .build(), HttpResponse.BodyHandlers.ofString());
            return OpenApi.checked(method, uri, new Answer(response.statusCode(), response.body()));
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        stop();
        if (ordinal == 0) {
            vertx.close().await();
        }
        client.close();
    }
}
