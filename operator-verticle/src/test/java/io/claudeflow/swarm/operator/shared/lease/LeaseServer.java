package io.claudeflow.swarm.operator.shared.lease;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A minimal API server for one Lease, with a port for each candidate; each port can refuse, hang or be slow. */
final class LeaseServer implements AutoCloseable {
    /** How a port answers. */
    enum Way {
        WELL,
        SLOWLY,
        BUSY,
        SILENT,
        HALF
    }

    private static final KubernetesSerialization JSON = new KubernetesSerialization();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final List<Endpoint> endpoints = new ArrayList<>();
    private @Nullable Lease lease;
    private long version;

    /** Opens another port to the same Lease. */
    Endpoint endpoint(Way way) throws IOException {
        var endpoint = new Endpoint(way);
        endpoints.add(endpoint);
        return endpoint;
    }

    @Override
    public void close() {
        closed.countDown();
        endpoints.forEach(endpoint -> endpoint.server.stop(0));
    }

    /** A port of the server. */
    final class Endpoint {
        private final HttpServer server;
        volatile Way way;

        private Endpoint(Way way) throws IOException {
            this.way = way;
            this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
            server.createContext("/", this::handle);
            server.start();
        }

        Config config() {
            return new ConfigBuilder(Config.empty()).withAutoConfigure(false)
                    .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                    .withNamespace("test")
                    .build();
        }

        private void handle(HttpExchange exchange) throws IOException {
            try (exchange) {
                var body = exchange.getRequestBody().readAllBytes();
                switch (way) {
                    case WELL -> {
                        // Answers at once.
                    }
                    case SLOWLY -> hold(600);
                    case BUSY -> {
                        send(exchange, 503, new StatusBuilder().withCode(503).withMessage("busy").build());
                        return;
                    }
                    case SILENT -> hold(Long.MAX_VALUE);
                    case HALF -> {
                        exchange.sendResponseHeaders(200, 100);
                        exchange.getResponseBody().write('{');
                        exchange.getResponseBody().flush();
                        hold(Long.MAX_VALUE);
                    }
                }
                answer(exchange, new String(body, StandardCharsets.UTF_8));
            }
        }

        private void hold(long millis) {
            try {
                boolean _ = closed.await(millis, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private synchronized void answer(HttpExchange exchange, String body) throws IOException {
        if (exchange.getRequestURI().getPath().endsWith("/selfsubjectaccessreviews")) {
            var review = JSON.unmarshal(body, SelfSubjectAccessReview.class);
            var asked = review.getSpec().getResourceAttributes();
            // Like a Role that names the Lease for every verb except create.
            boolean endpoints = asked.getVerb().equals("create") || "lease".equals(asked.getName());
            send(exchange, 201, new SelfSubjectAccessReviewBuilder(review).withNewStatus()
                    .withAllowed(endpoints)
                    .endStatus()
                    .build());
            return;
        }
        var there = lease;
        if (exchange.getRequestMethod().equals("GET")) {
            send(exchange, there == null ? 404 : 200,
                    there == null ? new StatusBuilder().withCode(404).withMessage("not found").build() : there);
            return;
        }
        var wanted = JSON.unmarshal(body, Lease.class);
        var rests = wanted.getMetadata().getResourceVersion();
        if (there == null ? rests != null : !there.getMetadata().getResourceVersion().equals(rests)) {
            send(exchange, 409, new StatusBuilder().withCode(409).withMessage("conflict").build());
            return;
        }
        wanted.getMetadata().setResourceVersion(String.valueOf(++version));
        lease = wanted;
        send(exchange, 200, wanted);
    }

    private static void send(HttpExchange exchange, int code, Object body) throws IOException {
        var json = JSON.asJson(body).getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(code, json.length);
        exchange.getResponseBody().write(json);
    }
}
