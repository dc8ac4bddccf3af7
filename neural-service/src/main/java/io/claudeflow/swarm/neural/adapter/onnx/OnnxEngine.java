package io.claudeflow.swarm.neural.adapter.onnx;

import ai.djl.Device;
import ai.djl.MalformedModelException;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtLoggingLevel;
import ai.onnxruntime.OrtSession;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.model.EmbeddingSettings;
import io.claudeflow.swarm.neural.model.Engine;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import io.claudeflow.swarm.neural.port.ModelStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Loads models with DJL's engine for ONNX Runtime. Each runs on the thread that asks; requests run side by side instead. The native library
 * is loaded with the first model.
 */
public final class OnnxEngine implements Engine {
    private final boolean cuda;

    /** Runs models on the processor. */
    public OnnxEngine() {
        this(false);
    }

    public OnnxEngine(boolean cuda) {
        this.cuda = cuda;
    }

    /** Throws Unavailable if it is to use a GPU, and cannot run a model there. */
    public void check() {
        if (!cuda) {
            return;
        }
        try {
            warmUp();
        } catch (SwarmException e) {
            throw new SwarmException(ErrorCode.UNAVAILABLE,
                    "spec.neural.acceleration is gpu, but this pod cannot use one; choose cpu, or an image with CUDA 12 and cuDNN 9. "
                            + e.getMessage(),
                    e);
        }
    }

    /** Runs a tiny model. The first one of a process waits some tenths of a second for the native library. Blocks. */
    public void warmUp() {
        var graph = new GraphBuilder();
        // On a GPU, a convolution needs cuDNN, which ONNX Runtime loads only when an operator uses it.
        var kernel = graph.constant(Tensor.of("kernel", new float[4], 1, 1, 2, 2));
        graph.output("y", graph.apply("Conv", graph.input("x", 1, 1, 3, 3), kernel), 1, 1, 2, 2);
        try (var session = open(graph.build())) {
            session.run(List.of(Tensor.of("x", new float[9], 1, 1, 3, 3)));
        }
    }

    @Override
    public Session open(Path file) {
        var model = Djl.engine().newModel("model", Device.cpu());
        try (var options = new OrtSession.SessionOptions()) {
            options.setIntraOpNumThreads(1);
            if (cuda) {
                // Given a GPU as its device, DJL would do the same. Inputs and outputs stay in main memory either way.
                options.addCUDA();
            }
            // Callers get every error; the library would also write it to standard error.
            options.setSessionLogLevel(OrtLoggingLevel.ORT_LOGGING_LEVEL_FATAL);
            // It would keep a plan for each shape that it has ever seen.
            options.setMemoryPatternOptimization(false);
            model.load(file, null, Map.of("sessionOptions", options));
            return new OnnxSession(model, Outline.of(file));
        } catch (IOException | MalformedModelException | OrtException | RuntimeException e) {
            model.close();
            throw e instanceof SwarmException known
                    ? known
                    : new SwarmException(NeuralCodes.INVALID_MODEL,
                            "ONNX Runtime cannot load it: " + OnnxSession.reason(e), e);
        }
    }

    /** For a model from a stream, DJL would leave a temporary folder behind until the process ends. */
    @Override
    public Session open(byte[] model) {
        try {
            var file = Files.createTempFile("swarm-model", ".onnx");
            try {
                return open(Files.write(file, model));
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new SwarmException(NeuralCodes.VOLUME_FAILED, "a temporary file cannot be written: " + e, e);
        }
    }

    @Override
    public Optional<ModelStore.Content> convert(Path file, Function<String, Path> dataFiles) {
        return ExportedModel.convert(file, dataFiles);
    }

    @Override
    public Tokenizer tokenizer(Path vocabulary, EmbeddingSettings settings) {
        return new DjlTokenizer(vocabulary, settings);
    }

    @Override
    public List<String> characters(Path settings) {
        return CharacterList.read(settings);
    }
}
