package io.claudeflow.swarm.cli.adapter.kube;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Connects to any API server, with the certificates, tokens and plugins of its kubeconfig. */
final class HttpsTransport implements Transport {
    private final HttpClient http;
    private final String base;
    private final Duration deadline;

    /** @param deadline of requests that are not streams */
    HttpsTransport(Config config, Duration deadline) {
        this.http = new JdkHttpClientFactory().newBuilder(config).build();
        this.base = config.getMasterUrl();
        this.deadline = deadline;
    }

    @Override
    public CompletableFuture<Answer> send(Call call, boolean whole) {
        var request = http.newHttpRequestBuilder().uri(base + call.path()).header("Accept", call.accept());
        if (call.body() != null) {
            request.method(call.method(), call.contentType(), new String(call.body(), StandardCharsets.UTF_8));
        }
        try {
            if (whole) {
                request.timeout(deadline.toMillis(), TimeUnit.MILLISECONDS);
                return sent(request.build(), byte[].class, ByteArrayInputStream::new);
            }
            request.forStreaming();
            return sent(request.build(), InputStream.class, Function.identity());
        } catch (IllegalStateException e) {
            // Another thread has closed the client.
            return CompletableFuture.failedFuture(e);
        }
    }

    private <T> CompletableFuture<Answer> sent(io.fabric8.kubernetes.client.http.HttpRequest request, Class<T> type,
            Function<T, InputStream> body) {
        return http.sendAsync(request, type).thenApply(answer -> answer(answer, body));
    }

    private static <T> Answer answer(HttpResponse<T> answer, Function<T, InputStream> body) {
        return new Answer(answer.code(), answer.header("Retry-After"), body.apply(answer.body()));
    }

    @Override
    public void close() {
        http.close();
    }
}
