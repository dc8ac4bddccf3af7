package io.claudeflow.swarm.neural.adapter.onnx;

import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtLoggingLevel;
import ai.onnxruntime.OrtSession;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.model.Engine;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import java.nio.file.Path;
import java.util.List;

/** Runs each model on the thread that asks; requests run side by side instead. The native library is loaded with the first model. */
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
                    "spec.neural.acceleration is gpu, but this pod cannot use one; choose cpu, or an image with CUDA. "
                            + e.getMessage(),
                    e);
        }
    }

    /** Runs a tiny model. The first one of a process waits some tenths of a second for the native library. Blocks. */
    public void warmUp() {
        var graph = new GraphBuilder();
        graph.output("y", graph.apply("Relu", graph.input("x", 1)), 1);
        try (var session = open(graph.build())) {
            session.run(List.of(Tensor.of("x", new float[1], 1)));
        }
    }

    private interface Opening {
        OrtSession open(OrtEnvironment environment, OrtSession.SessionOptions options) throws OrtException;
    }

    @Override
    public Session open(Path file) {
        return open((environment, options) -> environment.createSession(file.toString(), options));
    }

    @Override
    public Session open(byte[] model) {
        return open((environment, options) -> environment.createSession(model, options));
    }

    private Session open(Opening opening) {
        var environment = environment();
        try (var options = new OrtSession.SessionOptions()) {
            environment.setTelemetry(false);
            options.setIntraOpNumThreads(1);
            if (cuda) {
                options.addCUDA();
            }
            // Callers get every error; the library would also write it to standard error.
            options.setSessionLogLevel(OrtLoggingLevel.ORT_LOGGING_LEVEL_FATAL);
            // It would keep a plan for each shape that it has ever seen.
            options.setMemoryPatternOptimization(false);
            var session = opening.open(environment, options);
            try {
                return new OnnxSession(environment, session);
            } catch (OrtException | RuntimeException e) {
                session.close();
                throw e;
            }
        } catch (OrtException | IllegalArgumentException e) {
            throw new SwarmException(NeuralCodes.INVALID_MODEL, "ONNX Runtime cannot load it: " + OnnxSession.reason(e),
                    e);
        }
    }

    private static OrtEnvironment environment() {
        try {
            return OrtEnvironment.getEnvironment();
        } catch (LinkageError e) {
            throw new SwarmException(NeuralCodes.MODEL_NOT_LOADED, "ONNX Runtime does not run on this machine: " + e,
                    e);
        }
    }
}
