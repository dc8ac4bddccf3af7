package io.claudeflow.swarm.neural.inference;

import io.claudeflow.swarm.kit.app.WorkerPool;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.model.EmbeddingSettings;
import io.claudeflow.swarm.neural.model.Engine;
import io.claudeflow.swarm.neural.model.ServedModel;
import io.claudeflow.swarm.neural.port.InferenceMetrics;
import io.claudeflow.swarm.neural.port.ModelStore;
import io.claudeflow.swarm.neural.work.Deadline;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** Runs versions of models. Each is loaded when it is first used, and unloaded when it is idle. */
public final class InferenceService implements AutoCloseable {
    private static final Duration IDLE = Duration.ofMinutes(10);

    private final Engine engine;
    private final ModelStore store;
    private final WorkerPool threads;
    private final InferenceMetrics metrics;
    private final Map<Key, Batcher> batchers = new HashMap<>();
    private final Map<TokenizerKey, LazyTokenizer> tokenizers = new ConcurrentHashMap<>();
    /** By the digest of the file. A list takes about 1 MB, and stays loaded. */
    private final Map<String, List<String>> characters = new ConcurrentHashMap<>();

    private record Key(String model, String digest) {}

    private record TokenizerKey(String model, String digest, EmbeddingSettings settings) {}

    public InferenceService(Engine engine, ModelStore store, WorkerPool threads, InferenceMetrics metrics) {
        this.engine = engine;
        this.store = store;
        this.threads = threads;
        this.metrics = metrics;
    }

    /** All outputs of the model. Throws Invalid; fails with Exhausted, DeadlineExceeded or InferenceFailed. */
    public Future<List<Tensor>> infer(ServedModel model, List<Tensor> inputs, Deadline deadline) {
        var checked = model.version().signature().check(inputs);
        long begin = System.nanoTime();
        return submit(model, checked, deadline).andThen(result -> {
            if (result.succeeded()) {
                metrics.inferred(model.name(), model.version().number(), System.nanoTime() - begin);
            } else {
                metrics.failed(model.name(),
                        result.cause() instanceof SwarmException known ? known.code() : ErrorCode.INTERNAL);
            }
        });
    }

    private synchronized Future<List<Tensor>> submit(ServedModel model, List<Tensor> inputs, Deadline deadline) {
        return batchers.computeIfAbsent(new Key(model.name(), model.version().digest()),
                key -> new Batcher(() -> engine.open(store.file(key.model(), key.digest())), threads, threads.size()))
                .submit(inputs, model.maxBatch(), deadline);
    }

    /** The model as a function that blocks, for worker threads. */
    public Predictor predictor(ServedModel model, Deadline deadline) {
        return new Predictor(model.version().signature(), inputs -> infer(model, inputs, deadline).await());
    }

    /** The ids of a text's tokens for an embedding model. Blocks. */
    public long[] tokenize(ServedModel model, String text) {
        var version = model.version();
        return tokenizers.computeIfAbsent(
                new TokenizerKey(model.name(), Objects.requireNonNull(version.vocabulary()),
                        version.embeddingOrDefault()),
                key -> new LazyTokenizer(() -> engine.tokenizer(store.file(key.model(), key.digest()), key.settings())))
                .encode(text);
    }

    /** The text of each class of a model that recognises text. Blocks. */
    public List<String> characters(ServedModel model) {
        return characters.computeIfAbsent(Objects.requireNonNull(model.version().vocabulary()),
                digest -> engine.characters(store.file(model.name(), digest)));
    }

    /** Aborts overdue runs and unloads idle models. Does not block. */
    public synchronized void sweep() {
        for (var all = batchers.values().iterator(); all.hasNext();) {
            var batcher = all.next();
            batcher.abortOverdue();
            if (batcher.idleFor(IDLE)) {
                all.remove();
                threads.execute(batcher::close);
            }
        }
        tokenizers.values().stream().filter(one -> one.idleFor(IDLE)).forEach(one -> threads.execute(one::unload));
    }

    @Override
    public void close() {
        synchronized (this) {
            batchers.values().forEach(Batcher::close);
        }
        tokenizers.values().forEach(LazyTokenizer::unload);
    }
}
