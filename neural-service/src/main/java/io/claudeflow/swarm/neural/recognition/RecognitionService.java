package io.claudeflow.swarm.neural.recognition;

import io.claudeflow.swarm.kit.app.WorkerPool;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.mesh.neural.Recognition;
import io.claudeflow.swarm.mesh.neural.RecognitionApi;
import io.claudeflow.swarm.neural.inference.InferenceService;
import io.claudeflow.swarm.neural.model.ModelRegistry;
import io.claudeflow.swarm.neural.model.ModelType;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import io.claudeflow.swarm.neural.model.ServedModel;
import io.claudeflow.swarm.neural.work.Deadline;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads pictures with the caller's models of the types text-detection and text-recognition. Any thread may call it. */
public final class RecognitionService {
    /** The most pictures that are read at once, however many processors there are. Each takes up to 21 MB of the heap while its lines are read. */
    public static final int MAX_READERS = 8;
    private static final Duration FETCH_WAIT = Duration.ofSeconds(5);

    private final ModelRegistry models;
    private final InferenceService inference;
    private final PictureDecoder decoder;
    private final WorkerPool readers;
    /** Decoding and detection take a third of the time and nearly all of the memory, up to 400 MB for a picture, so only two pictures are in that stage. */
    private final Semaphore detecting = new Semaphore(2, true);

    public RecognitionService(ModelRegistry models, InferenceService inference, PictureDecoder decoder,
            WorkerPool readers) {
        this.models = models;
        this.inference = inference;
        this.decoder = decoder;
        this.readers = readers;
    }

    /**
     * Fails with the codes of {@link RecognitionApi}.
     *
     * @param file gives the picture's bytes when its turn has come
     * @param agent null: a person
     */
    public Future<Recognition> read(Supplier<byte[]> file, @Nullable String agent, Deadline deadline) {
        var detection = serve(ModelType.TEXT_DETECTION, agent, deadline);
        var recognition = serve(ModelType.TEXT_RECOGNITION, agent, deadline);
        return Future.all(detection, recognition)
                .compose(_ -> readers.submit(() -> read(file, detection.result(), recognition.result(), deadline)));
    }

    private Future<ServedModel> serve(ModelType type, @Nullable String agent, Deadline deadline) {
        var declared = models.preferred(type, agent);
        long wait = millisToWait(declared, deadline);
        return models.serve(declared, null).timeout(wait, TimeUnit.MILLISECONDS).recover(cause -> {
            return Future.failedFuture(cause instanceof TimeoutException
                    ? new SwarmException(RecognitionApi.MODEL_LOADING,
                            "model " + declared.name() + " is being fetched; try again")
                    : cause);
        }).map(model -> {
            if (model.version().type() != type) {
                throw new SwarmException(NeuralCodes.MODEL_NOT_LOADED, "model " + model.name()
                        + " has no version of type " + type.word() + "; see: swarm model list");
            }
            return model;
        });
    }

    /** The wait for a download is brief, so that the caller can tell its user about the download. A model in a folder is only loaded. */
    static long millisToWait(DeclaredModel model, Deadline deadline) {
        return model.path().startsWith("/")
                ? deadline.millis()
                : Math.min(FETCH_WAIT.toMillis(), deadline.millis() / 2 + 1);
    }

    private Recognition read(Supplier<byte[]> file, ServedModel detection, ServedModel recognition, Deadline deadline) {
        PictureDecoder.Decoded decoded;
        TextAreas areas;
        detecting.acquireUninterruptibly();
        try {
            deadline.check();
            decoded = decoder.decode(file.get());
            areas = new TextDetector(model(detection, deadline)).find(decoded.picture());
        } finally {
            detecting.release();
        }
        var lines = new LineReader(model(recognition, deadline), inference.characters(recognition));
        return new PageReader(recognition.name(), lines, decoded).read(areas);
    }

    private PictureModel model(ServedModel model, Deadline deadline) {
        return new PictureModel(model.version().signature().inputs().getFirst().name(),
                input -> inference.infer(model, List.of(input), deadline).await().getFirst());
    }
}
