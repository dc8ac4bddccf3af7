package io.claudeflow.swarm.gateway.adapter.http;

import io.claudeflow.swarm.kit.capacity.LruCache;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.TcpKeepAlive;
import io.claudeflow.swarm.kit.names.ConnectTimeLookup;
import io.claudeflow.swarm.kit.outbound.Outbound;
import io.claudeflow.swarm.mesh.gateway.FlexTier;
import io.claudeflow.swarm.mesh.gateway.GatewayConfig;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.mesh.gateway.ProviderQuirks;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.PemTrustOptions;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** A service with language models, and the connections to it. */
final class Provider {
    /** After an outage, fallbacks are tried first for this long. */
    private static final Duration COOLDOWN = Duration.ofSeconds(30);
    private static final Duration CONNECT = Duration.ofSeconds(10);
    private static final Duration HEALTH = Duration.ofSeconds(2);
    private static final int CONNECTIONS = 1_024;
    /** llama-server closes a connection after 5 idle seconds, and a request that meets this has to be sent again. */
    private static final int KEEP_ALIVE_SECONDS = 4;
    private static final String ANTHROPIC_VERSION = "anthropic-version";
    /** Gemini aims to answer a call of the flex tier within this time, and OpenAI recommends it as a timeout. */
    private static final Duration FLEX_QUEUE = Duration.ofMinutes(15);
    private static final int MAX_REMEMBERED = 1_000;

    private final GatewayConfig.Provider config;
    private final Keys keys;
    private final Outbound outbound;
    private final HttpClient client;
    private final String id;
    private final String host;
    private final Optional<String> problem;
    private final LruCache<String, String> urlsByPath = new LruCache<>(MAX_REMEMBERED);
    private final LruCache<String, Optional<String>> flexProblems = new LruCache<>(MAX_REMEMBERED);
    private final LruCache<String, FlexCall.TaskHistory> flexHistories = new LruCache<>(MAX_REMEMBERED);
    private final Map<ModelApi, Style> accepted = new EnumMap<>(ModelApi.class);
    private final AnswerHistory answers = new AnswerHistory();
    /** The models that refuse a request with an {@link OutputLimit}. */
    private final LruCache<String, Boolean> refusingLimits = new LruCache<>(256);
    private final Availability availability = new Availability();
    private Instant downUntil = Instant.MIN;

    /** What the endpoint does not tell: whether {@code /v1} has to follow it, and which header takes the key. */
    private record Style(boolean addsVersion, String keyHeader) {}

    /** @param opened is told of each HTTP request, so that it can be cancelled */
    record Call(ModelRequest request, MultiMap fromClient, Duration timeout, Consumer<HttpClientRequest> opened) {}

    Provider(Vertx vertx, String id, GatewayConfig.Provider config, Keys keys, Outbound outbound) {
        this.id = id;
        this.outbound = outbound;
        this.config = config;
        this.keys = keys;
        host = name().replaceFirst("^https?://([^/]*@)?", "").replaceFirst("(:\\d+)?(/.*)?$", "");
        problem = config.endpoint().matches("https?://[^/?\\s]+\\S*")
                ? Optional.empty()
                : Optional.of("llm.endpoint: '" + name() + "' is not a URL such as https://api.openai.com/v1");
        var options = outbound.clientOptions()
                .setConnectTimeout((int) CONNECT.toMillis())
                .setKeepAliveTimeout(KEEP_ALIVE_SECONDS)
                .setDecompressionSupported(true);
        if (config.ca() != null) {
            options.setTrustOptions(new PemTrustOptions().addCertValue(Buffer.buffer(config.ca())));
        }
        client = vertx.httpClientBuilder()
                .withAddressResolver(ConnectTimeLookup.RESOLVER)
                .with(options)
                .with(new PoolOptions().setHttp1MaxSize(CONNECTIONS))
                .withConnectHandler(TcpKeepAlive.OUTSIDE)
                .build();
    }

    String id() {
        return id;
    }

    GatewayConfig.Provider config() {
        return config;
    }

    AnswerHistory answers() {
        return answers;
    }

    boolean refusesLimits(String model) {
        return refusingLimits.find(model).isPresent();
    }

    void noteRefusedLimit(String model) {
        var _ = refusingLimits.get(model, () -> true);
    }

    Availability availability() {
        return availability;
    }

    String host() {
        return host;
    }

    boolean isGemini() {
        return host.equals("generativelanguage.googleapis.com");
    }

    /** See {@link FlexTier#problem}. */
    Optional<String> flexProblem(String model, ModelApi api) {
        return flexProblems.get(api + "/" + model, () -> FlexTier.problem(config, model, api));
    }

    LruCache<String, FlexCall.TaskHistory> flexHistories() {
        return flexHistories;
    }

    void markDown(Instant now) {
        downUntil = now.plus(COOLDOWN);
    }

    boolean isDown(Instant now) {
        return now.isBefore(downUntil);
    }

    /** The message for a request without a response. */
    String unreachable(Throwable cause) {
        return "the provider " + name() + " does not answer: " + keys.masked(String.valueOf(cause.getMessage()))
                + (cause instanceof SSLException
                        ? "; if a private authority has signed its certificate, set llm.ca"
                        : "; check llm.endpoint");
    }

    /** The message for a response with an error of the server. */
    String failing(int status, String body) {
        var message = ErrorBodies.parse(body).findPath("message").asText("");
        return "the provider " + name() + " fails all calls, with the status " + status
                + (message.isBlank() ? "" : ": " + message);
    }

    /** The endpoint without its query, which may hold a secret. */
    String name() {
        return config.endpoint().split("\\?", 2)[0];
    }

    /** Why the endpoint cannot be used. */
    Optional<String> problem() {
        return problem;
    }

    /** Sends a request with the provider's key instead of the client's. */
    Future<HttpClientResponse> send(Call call) {
        if (problem.isPresent()) {
            throw new SwarmException(GatewayProtocol.PROVIDER_DOWN, problem.get());
        }
        var style = accepted.get(call.request().api());
        return style == null ? probe(call, new Style(false, keyHeaders(call).getFirst())) : send(call, style);
    }

    private List<String> keyHeaders(Call call) {
        return ProviderQuirks.keyHeaders(host(), call.request().api());
    }

    /** Tries another style while the refusal may be due to this one. Of two refusals of one kind, it returns the more telling. */
    private Future<HttpClientResponse> probe(Call call, Style style) {
        return send(call, style).compose(first -> {
            var other = switch (first.statusCode()) {
                case 404, 405 -> new Style(!url(name(), "").matches("https?://.*/v\\d.*"), style.keyHeader());
                case 401, 403 -> new Style(style.addsVersion(), keyHeaders(call).getLast());
                default -> style;
            };
            if (first.statusCode() == 200 && call.request().generates()) {
                accepted.put(call.request().api(), style);
            }
            return other.equals(style)
                    ? Future.succeededFuture(first)
                    : first.body()
                            .compose(_ -> probe(call, other))
                            .compose(second -> second.statusCode() == first.statusCode()
                                    ? second.body().map(body -> body.toString().contains("model") ? second : first)
                                    : Future.succeededFuture(second));
        });
    }

    private Future<HttpClientResponse> send(Call call, Style style) {
        var request = call.request();
        var path = style.addsVersion() ? "/v1" + request.path() : request.path();
        var options = outbound.request(urlsByPath.get(path, () -> url(config.endpoint(), path)))
                .setMethod(request.method())
                .setIdleTimeout((request.flex() ? call.timeout().plus(FLEX_QUEUE) : call.timeout()).toMillis())
                .putHeader(HttpReply.CONTENT_TYPE, "application/json");
        if (request.flex() && isGemini()) {
            // It tells Gemini how long the request may wait in the queue.
            options.putHeader("X-Server-Timeout", String.valueOf(FLEX_QUEUE.toSeconds()));
        }
        var key = keys.of(config.key());
        if (key != null) {
            options.putHeader(style.keyHeader(),
                    style.keyHeader().equals(ProviderQuirks.BEARER) ? "Bearer " + key : key);
        }
        if (request.api() == ModelApi.MESSAGES) {
            options.putHeader(ANTHROPIC_VERSION, "2023-06-01");
        }
        GatewayProtocol.REQUEST_HEADERS.stream()
                .filter(call.fromClient()::contains)
                .forEach(name -> options.getHeaders().set(name, call.fromClient().getAll(name)));
        config.headers().forEach(options::putHeader);
        return client.request(options).compose(opened -> {
            call.opened().accept(opened);
            return opened.send(request.body());
        });
    }

    /** People write an endpoint with or without {@code /v1}, a last slash, or the path of an API. */
    static String url(String endpoint, String path) {
        var parts = endpoint.split("\\?", 2);
        var base = parts[0].replaceFirst("(/chat/completions|/responses|/messages)?/*$", "");
        var query = parts.length == 1 ? "" : (path.contains("?") ? "&" : "?") + parts[1];
        return (base.matches("https?://[^/]+") ? base + "/v1" : base) + path + query;
    }

    /** What the local model is busy with, as its pod says; empty if it is ready. */
    Future<String> progress() {
        return client
                .request(new RequestOptions().setAbsoluteURI(url(config.endpoint(), "/health"))
                        .setTimeout(HEALTH.toMillis()))
                .compose(request -> request.send()
                        .compose(response -> response.body()
                                .map(body -> response.statusCode() == 200
                                        ? ""
                                        : body.toJsonObject().getJsonObject("error").getString("message"))))
                .otherwise("Waiting for the pod of the local model (component=llm)");
    }

    /** Whether the provider's certificate was refused, which no retry changes. */
    static boolean isUntrusted(@Nullable Throwable cause) {
        return cause != null && (cause instanceof CertificateException || isUntrusted(cause.getCause()));
    }
}
