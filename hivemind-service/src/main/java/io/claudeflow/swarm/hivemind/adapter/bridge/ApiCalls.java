package io.claudeflow.swarm.hivemind.adapter.bridge;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.ProblemDetails;
import io.claudeflow.swarm.kit.replica.ReplicaClient;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/** Calls the swarm's HTTP APIs with the token of a bus client, so that these decide about its rights. Used on one Vert.x context. */
public final class ApiCalls {
    /** For each pod. A request that waits for a task has a connection of its own. */
    private static final int CONNECTIONS = 1_024;
    private static final int CONNECT_MILLIS = 5_000;

    /** Longer than a request may wait, and than a watch is silent. */
    private static final long SILENCE_MILLIS = 70_000;

    private final Map<Service, ReplicaClient> clients = new EnumMap<>(Service.class);
    private final Map<Service, SocketAddress> addresses;

    /** The services that bus clients use. */
    public enum Service {
        HIVEMIND,
        MEMORY,
        NEURAL
    }

    /** @param body empty: none */
    record Request(Service service, HttpMethod method, String uri, String body) {}

    /** A service has refused a request. */
    static final class RefusedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient ProblemDetails problem;

        RefusedException(ProblemDetails problem) {
            super(problem.detail(), null, false, false);
            this.problem = problem;
        }

        ProblemDetails problem() {
            return problem;
        }
    }

    public ApiCalls(Vertx vertx, Map<Service, SocketAddress> addresses, Certificates certificates) {
        this.addresses = Map.copyOf(addresses);
        addresses.forEach((service, address) -> clients.put(service, new ReplicaClient(vertx,
                ReplicaClient.behind(vertx, address.host(), address.port()), certificates, CONNECTIONS)));
    }

    /** The JSON of the response. */
    Future<String> call(Request request, Map<String, String> headers) {
        return open(request, headers).compose(response -> response.body()
                .recover(cause -> unanswered(request, ErrorCode.INDETERMINATE, cause))).map(Buffer::toString);
    }

    /** A successful response whose body has not been read. Fails with a RefusedException, Unavailable or Indeterminate. */
    Future<HttpClientResponse> open(Request request, Map<String, String> headers) {
        var address = Objects.requireNonNull(addresses.get(request.service()));
        var options = new RequestOptions()
                .setHost(address.host())
                .setPort(address.port())
                .setMethod(request.method())
                .setURI(request.uri())
                .setConnectTimeout(CONNECT_MILLIS)
                .setIdleTimeout(SILENCE_MILLIS)
                .putHeader(HttpReply.CONTENT_TYPE, "application/json");
        headers.forEach(options::putHeader);
        return Objects.requireNonNull(clients.get(request.service()))
                .<HttpClientResponse>send(options, Buffer.buffer(request.body()),
                        request.method().equals(HttpMethod.GET), Future::succeededFuture)
                .compose(ApiCalls::accepted, cause -> unanswered(request,
                        cause instanceof SwarmException known ? known.code() : ErrorCode.UNAVAILABLE, cause));
    }

    private static Future<HttpClientResponse> accepted(HttpClientResponse response) {
        return response.statusCode() < 400
                ? Future.succeededFuture(response)
                : response.body()
                        .compose(body -> Future.failedFuture(new RefusedException(problem(response, body))));
    }

    /** The inference protocol has its text in {@code error}. */
    private static ProblemDetails problem(HttpClientResponse response, Buffer body) {
        JsonNode json;
        try {
            json = Json.MAPPER.readTree(body.getBytes());
        } catch (IOException e) {
            json = Json.MAPPER.createObjectNode();
        }
        return new ProblemDetails("about:blank", null, response.statusCode(),
                json.path("detail").asText(json.path("error").asText(response.statusMessage())),
                json.path("code").asText("Refused"), null);
    }

    private static <T> Future<T> unanswered(Request request, ErrorCode code, Throwable cause) {
        var service = switch (request.service()) {
            case HIVEMIND -> "the hive-mind does not answer";
            case MEMORY -> "the memory does not answer, or the SwarmCluster has no spec.memory";
            case NEURAL -> "the neural service does not answer, or the SwarmCluster has no spec.neural";
        };
        return Future.failedFuture(new SwarmException(code, service + " (" + cause.getMessage() + ")", cause));
    }

    public Future<Void> close() {
        return Future.join(clients.values().stream().map(ReplicaClient::close).toList()).mapEmpty();
    }
}
