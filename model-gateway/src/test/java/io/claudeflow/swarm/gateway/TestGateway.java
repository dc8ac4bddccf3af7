package io.claudeflow.swarm.gateway;

import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.cluster.MeshVertx;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.time.AwakeClock;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.GatewayConfig;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.gateway.LlmVariables;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.mesh.hivemind.HivemindChannels;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.ModelCalls;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.SwarmState;
import io.claudeflow.swarm.mesh.llm.SwarmBudget;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import io.claudeflow.swarm.mesh.neural.NeuralChannels;
import io.claudeflow.swarm.mesh.neural.NeuralEvent;
import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.claudeflow.swarm.mesh.token.Tokens;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** The model gateway between a fake leader, which admits every call, and a provider that gives the queued answers. */
public final class TestGateway implements AutoCloseable {
    public static final String KEY = "sk-test-0123456789";
    private static final Tokens TOKENS = new Tokens();
    private static final AtomicInteger HOSTS = new AtomicInteger();

    public final Vertx vertx = MeshVertx.alone();
    public final String url;
    public final Queue<Handler<HttpServerResponse>> answers = new ConcurrentLinkedQueue<>();
    public final List<Received> received = new CopyOnWriteArrayList<>();
    public final List<TokenUsage> recorded = new CopyOnWriteArrayList<>();
    public final List<ModelCalls.Request> admitted = new CopyOnWriteArrayList<>();
    public volatile @Nullable SwarmException refusal;
    /** Null: calls wait. */
    public volatile HivemindReply.@Nullable CallAdmitted admission = new HivemindReply.CallAdmitted("task", 0, 0, null);
    public final ModelGatewayVerticle service;
    public final List<ModelCalls.End> ended = new CopyOnWriteArrayList<>();
    public volatile AgentModel.Choice choice = new AgentModel.Choice("p", "small", ModelApi.CHAT, null, List.of());
    public volatile AgentModel.@Nullable Choice began;
    public volatile String task = "t";
    public volatile boolean flex;
    public volatile String models = "{'data': [{'id': 'small:latest'}]}";
    public volatile NeuralReply.ModelStatus status = new NeuralReply.ModelStatus(NeuralReply.ModelState.LOADING, "");
    public final List<HivemindCommand.ExchangeCalls> exchanges = new CopyOnWriteArrayList<>();
    /** How many of the next exchanges with usage fail, as if their answers were lost. */
    public final AtomicInteger lostAnswers = new AtomicInteger();
    /** For the next grants. */
    public final Queue<Long> outputLimits = new ConcurrentLinkedQueue<>();
    private final Set<Long> waiting = new LinkedHashSet<>();
    private final AtomicLong skippedNanos = new AtomicLong();
    private final AwakeClock clock = new AwakeClock(() -> System.nanoTime() + skippedNanos.get(),
            System::currentTimeMillis);
    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final HttpClientAgent hintedClient = vertx.createHttpClient();

    /** A request as the provider got it. */
    public record Received(String path, MultiMap headers, String body) {}

    public TestGateway(Path folder) throws IOException {
        this(folder, Map.of());
    }

    /** Its provider p is at /v1, and its provider second at /anthropic. */
    public TestGateway(Path folder, Map<String, String> variables) throws IOException {
        this(folder, variables, null);
    }

    /** @param currency that of the price of its model */
    public TestGateway(Path folder, Map<String, String> variables, @Nullable String currency) throws IOException {
        var host = "127.49.1." + HOSTS.incrementAndGet();
        url = "http://" + host + ":" + MeshPorts.MODEL_GATEWAY;
        var provider = vertx.createHttpServer().requestHandler(request -> request.bodyHandler(body -> {
            if (request.uri().matches("/v1/models(/small)?")) {
                boolean known = ("Bearer " + KEY).equals(request.getHeader("Authorization"));
                var _ = request.response()
                        .setStatusCode(known ? request.uri().endsWith("small") ? 404 : 200 : 401)
                        .end(models.replace('\'', '"'));
                return;
            }
            received.add(new Received(request.uri(), request.headers(), body.toString()));
            answers.remove().handle(request.response());
        })).listen(0, "127.0.0.1").await();
        Files.writeString(folder.resolve("key"), KEY + "\n");
        var endpoint = "http://127.0.0.1:" + provider.actualPort();
        var key = new GatewayConfig.Key("llm-key", "apiKey", "/key");
        var price = new GatewayConfig.Price(BigDecimal.TWO, BigDecimal.TEN, BigDecimal.ONE, BigDecimal.valueOf(3),
                currency);
        var config = new GatewayConfig(
                Map.of("p",
                        new GatewayConfig.Provider(endpoint, key, Map.of(), null, false, Map.of("small", ModelApi.CHAT),
                                Map.of("small", price), 0),
                        "second",
                        new GatewayConfig.Provider(endpoint + "/anthropic", key, Map.of(), null, false, Map.of(),
                                Map.of(), 0)),
                List.of(), new SwarmBudget(1_000_000L, null, null), Map.of());
        var all = new HashMap<>(variables);
        all.putAll(Map.of(MeshVariables.CLUSTER, "demo", MeshVariables.CLUSTER_UID, "uid", MeshVariables.POD_IP, host,
                LlmVariables.GATEWAY, Json.write(config)));
        service = new ModelGatewayVerticle(new Environment(all, folder), clock);
        var bus = new Bus(vertx);
        bus.serve(HivemindChannels.replica(0), (request, _) -> lead(request.command())).await();
        bus.subscribe(NeuralChannels.EVENTS, event -> status = ((NeuralEvent.ProviderStatus) event).status()).await();
        vertx.deployVerticle(service).await();
        bus.publish(HivemindChannels.STATE, new SwarmState("uid", 1, 1, 0, List.of(0), null, 0, Map.of(), 0, 0,
                SwarmState.Drain.NONE, List.of(), 1, 0, List.of(), List.of(), List.of()));
        Awaitility.await().until(() -> service.health().ready());
    }

    private Future<HivemindReply> lead(HivemindCommand command) {
        if (command instanceof HivemindCommand.ExchangeCalls exchange) {
            exchanges.add(exchange);
            if (!exchange.ended().isEmpty() && lostAnswers.getAndDecrement() > 0) {
                return Future.failedFuture(new SwarmException(ErrorCode.INDETERMINATE, "lost"));
            }
            exchange.asked().stream().filter(call -> waiting.add(call.id())).forEach(admitted::add);
            exchange.withdrawn().forEach(waiting::remove);
            ended.addAll(exchange.ended());
            exchange.ended()
                    .stream()
                    .map(ModelCalls.End::usage)
                    .filter(used -> used.calls() > 0)
                    .forEach(recorded::add);
            return Future.succeededFuture(verdicts());
        }
        if (command instanceof HivemindCommand.AwaitVerdicts) {
            return vertx.timer(50).map(_ -> verdicts());
        }
        return Future.succeededFuture(new HivemindReply.Credentials(TOKENS.trust(), Map.of("ada", "ada")));
    }

    private HivemindReply verdicts() {
        var refused = refusal;
        var budget = admission;
        var message = refused == null ? "" : String.valueOf(refused.getMessage());
        var grants = new ArrayList<ModelCalls.Grant>();
        var refusals = new ArrayList<ModelCalls.Refusal>();
        if (refused != null) {
            waiting.forEach(id -> refusals.add(new ModelCalls.Refusal(id, refused.code(), message)));
            waiting.clear();
        } else if (budget != null) {
            waiting.forEach(id -> grants
                    .add(new ModelCalls.Grant(id, budget, outputLimits.isEmpty() ? 0 : outputLimits.remove())));
            waiting.clear();
        }
        return new HivemindReply.CallVerdicts(grants, refusals, false, message);
    }

    /** Queues an answer, whose JSON has single quotes. */
    public void answer(int status, String json) {
        answers.add(response -> {
            var _ = response.setStatusCode(status)
                    .putHeader("Content-Type", "application/json")
                    .putHeader("retry-after-ms", "1")
                    .end(json.replace('\'', '"'));
        });
    }

    /** Queues an answer that the test writes itself. */
    public CompletableFuture<HttpServerResponse> hold() {
        var held = new CompletableFuture<HttpServerResponse>();
        answers.add(held::complete);
        return held;
    }

    /** Makes the gateway's clock show a pause of that length, which has ended a while ago. */
    public void sleep(Duration length) {
        skippedNanos.addAndGet(length.toNanos());
        while (clock.wakingUp()) {
            skippedNanos.addAndGet(Duration.ofSeconds(1).toNanos());
        }
    }

    /** Moves the gateway's clock on by that time, without a pause. */
    public void work(Duration length) {
        for (long second = 0; second < length.toSeconds(); second++) {
            skippedNanos.addAndGet(Duration.ofSeconds(1).toNanos());
            var _ = clock.nanos();
        }
    }

    public CompletableFuture<HttpResponse<String>> chat() {
        return post(url, "/chat/completions", "{'messages': []}");
    }

    /** Returns the body of the answer. Java's own client hides interim responses. */
    public Future<Buffer> chatWithHints(Handler<MultiMap> hints) {
        return hintedClient
                .request(new RequestOptions().setMethod(HttpMethod.POST)
                        .setAbsoluteURI(url + GatewayProtocol.MODELS + "/chat/completions")
                        .putHeader("Authorization", "Bearer " + TOKENS.of("ada", "ada"))
                        .putHeader(GatewayProtocol.RUN, run().header()))
                .compose(request -> request.earlyHintsHandler(hints).send("{}").compose(HttpClientResponse::body));
    }

    private GatewayProtocol.Run run() {
        return new GatewayProtocol.Run(new StepKey(task, "", 1), choice, began, flex);
    }

    public CompletableFuture<HttpResponse<String>> post(String base, String path, String json) {
        return client.sendAsync(HttpRequest.newBuilder(URI.create(base + GatewayProtocol.MODELS + path))
                .headers("Authorization", "Bearer " + TOKENS.of("ada", "ada"), GatewayProtocol.RUN, run().header())
                .method(json.isEmpty() ? "GET" : "POST", HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
                .build(), HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        client.shutdownNow();
        service.shutdown(Duration.ZERO).await();
        vertx.close().await();
    }
}
