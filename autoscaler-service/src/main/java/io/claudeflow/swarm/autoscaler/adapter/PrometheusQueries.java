package io.claudeflow.swarm.autoscaler.adapter;

import io.claudeflow.swarm.autoscaler.metric.Reading;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.names.ConnectTimeLookup;
import io.claudeflow.swarm.kit.outbound.Outbound;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Reads metrics with instant queries. */
public final class PrometheusQueries {
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int MAX_ANSWER_BYTES = 64 << 10;

    private final Vertx vertx;
    private final Outbound outbound;
    private final BiConsumer<String, Reading> report;
    private final @Nullable PrometheusCredentials credentials;
    private @Nullable HttpClient client;

    /** @param report may block */
    public PrometheusQueries(Vertx vertx, Outbound outbound, @Nullable PrometheusCredentials credentials,
            BiConsumer<String, Reading> report) {
        this.credentials = credentials;
        this.vertx = vertx;
        this.outbound = outbound;
        this.report = report;
    }

    public void poll(ScalingPolicy policy) {
        policy.metrics().stream().filter(metric -> !metric.query().isEmpty()).forEach(metric -> {
            var _ = read(policy.prometheus(), metric.query())
                    .compose(reading -> vertx
                            .executeBlocking(Executors.callable(() -> report.accept(metric.name(), reading))));
        });
    }

    public Future<Void> close() {
        return client == null ? Future.succeededFuture() : client.close();
    }

    Future<Reading> read(String url, String query) {
        if (url.isEmpty()) {
            return Future.succeededFuture(new Reading.Missing("its query needs spec.autoscaling.prometheusUrl"));
        }
        var secret = credentials;
        return secret == null
                ? query(url, query, null)
                : vertx.executeBlocking(secret::authorization)
                        .compose(header -> query(url, query, header),
                                cause -> Future
                                        .succeededFuture(new Reading.Missing(String.valueOf(cause.getMessage()))));
    }

    private Future<Reading> query(String url, String query, @Nullable String authorization) {

        var http = Objects.requireNonNullElseGet(client,
                () -> vertx.httpClientBuilder()
                        .withAddressResolver(ConnectTimeLookup.RESOLVER)
                        .with(outbound.clientOptions())
                        .build());
        client = http;
        return Future
                .succeededFuture(url.replaceFirst("/$", "") + "/api/v1/query?limit=2&query="
                        + URLEncoder.encode(query, StandardCharsets.UTF_8))
                .compose(address -> {
                    var options = outbound.request(address).setTimeout(TIMEOUT_MILLIS);
                    return http.request(
                            authorization == null ? options : options.putHeader("Authorization", authorization));
                })
                .compose(request -> request.send().compose(response -> {
                    var body = Buffer.buffer();
                    response.handler(chunk -> body.appendBuffer(chunk, 0,
                            Math.min(chunk.length(), MAX_ANSWER_BYTES - body.length())));
                    return response.end().map(_ -> reading(response.statusCode(), body));
                }).timeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).onFailure(_ -> {
                    var _ = request.reset();
                }))
                .otherwise(cause -> new Reading.Missing("Prometheus does not answer: " + cause.getMessage()));
    }

    private static Reading reading(int status, Buffer body) {
        if (status == 401 || status == 403) {
            return new Reading.Missing("Prometheus answers with status " + status
                    + "; check the credentials in spec.autoscaling.secretRef");
        }
        try {
            var answer = Json.MAPPER.readTree(body.getBytes());
            var result = answer.at("/data/result");
            if (status != 200) {
                var error = answer.has("errorType") ? answer.path("error").asText() : "status " + status;
                return new Reading.Missing(
                        "Prometheus refuses the query: " + error.substring(0, Math.min(200, error.length())));
            }
            if (answer.at("/data/resultType").asText().equals("scalar")) {
                return Reading.of(result.path(1).asDouble(Double.NaN));
            }
            return result.size() == 1
                    ? Reading.of(result.at("/0/value/1").asDouble(Double.NaN))
                    : new Reading.Missing(
                            result.isEmpty() ? "its query has no result" : "its query has several series; use sum()");
        } catch (IOException e) {
            return new Reading.Missing(
                    "prometheusUrl answers with status " + status + ", but not with the JSON of a Prometheus query");
        }
    }
}
