package io.claudeflow.swarm.neural.adapter.http;

import io.claudeflow.swarm.kit.app.WorkerPool;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.neural.model.ModelRegistry;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import io.claudeflow.swarm.neural.model.ServedModel;
import io.claudeflow.swarm.neural.port.ModelStore;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Hands a page, ONNX Runtime Web and the models to browsers. The page may load nothing from anywhere else. */
public final class BrowserRoutes {
    private static final String POLICY = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; img-src data:; frame-ancestors 'none'";
    private static final String SCRIPT = "text/javascript";
    private static final long LARGEST_MODEL = 16L << 20;

    private final ModelRegistry models;
    private final ModelStore store;
    private final WorkerPool workers;
    private final Map<String, HttpReply> files = new ConcurrentHashMap<>();

    public BrowserRoutes(ModelRegistry models, ModelStore store, WorkerPool workers) {
        this.models = models;
        this.store = store;
        this.workers = workers;
    }

    public Map<String, Endpoint> routes() {
        return Map.of("GET /browser", file("page.html", "text/html; charset=utf-8"), "GET /browser/page.css",
                file("page.css", "text/css"),
                "GET /browser/page.mjs", file("page.mjs", SCRIPT),
                "GET /browser/ort.wasm.bundle.min.mjs", file("onnxruntime-web/ort.wasm.bundle.min.mjs.gz", SCRIPT),
                "GET /browser/ort-wasm-simd-threaded.wasm",
                file("onnxruntime-web/ort-wasm-simd-threaded.wasm.gz", "application/wasm"),
                "GET /v1/models/{name}/versions/{version}/file",
                new Endpoint(Endpoint.Access.AGENT_OR_PERSON, 0, Set.of(),
                        request -> models.serve(models.find(request.model(), request.agent()), request.version())
                                .compose(model -> workers.submit(() -> download(model)))));
    }

    private HttpReply download(ServedModel model) {
        if (store.size(model.name(), model.version().digest()) > LARGEST_MODEL) {
            throw new SwarmException(NeuralCodes.CONFLICT, "browsers get models of up to " + (LARGEST_MODEL >> 20)
                    + " MiB, and " + model.name() + " is larger");
        }
        return HttpReply.of(200, "application/octet-stream",
                Buffer.buffer(store.content(model.name(), model.version().digest())));
    }

    private Endpoint file(String name, String type) {
        return Endpoint.open(() -> workers.submit(() -> files.computeIfAbsent(name, _ -> {
            try (var in = Objects.requireNonNull(BrowserRoutes.class.getResourceAsStream("browser/" + name), name)) {
                var reply = HttpReply.of(200, type, Buffer.buffer(in.readAllBytes()))
                        .with("Content-Security-Policy", POLICY);
                return name.endsWith(".gz") ? reply.with("Content-Encoding", "gzip") : reply;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        })));
    }
}
