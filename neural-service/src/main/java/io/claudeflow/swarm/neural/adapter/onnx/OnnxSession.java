package io.claudeflow.swarm.neural.adapter.onnx;

import ai.onnxruntime.NodeInfo;
import ai.onnxruntime.OnnxJavaType;
import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtLoggingLevel;
import ai.onnxruntime.OrtSession;
import ai.onnxruntime.TensorInfo;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.neural.DataType;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.model.Engine;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import io.claudeflow.swarm.neural.model.Signature;
import io.claudeflow.swarm.neural.model.Signature.TensorSpec;
import java.lang.foreign.Arena;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** A model in ONNX Runtime. The native memory of a run is freed when it ends, not by the garbage collector. */
final class OnnxSession implements Engine.Session {
    private static final long LARGEST_OUTPUT = 16L << 20;
    private static final int LONGEST_REASON = 400;
    private static final int ALIGNMENT = 64;

    private final OrtEnvironment environment;
    private final OrtSession session;
    private final Signature signature;

    OnnxSession(OrtEnvironment environment, OrtSession session) throws OrtException {
        this.environment = environment;
        this.session = session;
        signature = new Signature(session.getInputInfo().values().stream().map(OnnxSession::spec).toList(),
                session.getOutputInfo().values().stream().map(OnnxSession::spec).toList());
    }

    private static TensorSpec spec(NodeInfo node) {
        for (var type : DataType.values()) {
            // The Java types alone would take UINT32 for INT32.
            if (node.getInfo() instanceof TensorInfo info
                    && info.onnxType == TensorInfo.OnnxTensorType.mapFromJavaType(of(type))) {
                return new TensorSpec(node.getName(), type, Arrays.stream(info.getShape()).boxed().toList());
            }
        }
        throw new SwarmException(NeuralCodes.INVALID_MODEL, "'" + node.getName() + "' is " + node.getInfo()
                + "; served are tensors of " + Arrays.toString(DataType.values()));
    }

    private static OnnxJavaType of(DataType type) {
        return switch (type) {
            case FP32 -> OnnxJavaType.FLOAT;
            case FP64 -> OnnxJavaType.DOUBLE;
            default -> OnnxJavaType.valueOf(type.name());
        };
    }

    @Override
    public Signature signature() {
        return signature;
    }

    @Override
    public List<Tensor> run(List<Tensor> inputs, Consumer<Runnable> running) {
        try (var arena = Arena.ofConfined(); var run = new Run()) {
            for (var input : inputs) {
                var data = arena.allocate(input.data().length, ALIGNMENT)
                        .asByteBuffer()
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .put(0, input.data());
                run.inputs.put(input.name(),
                        OnnxTensor.createTensor(environment, data, input.shape(), of(input.datatype())));
            }
            running.accept(run::abort);
            try (var result = session.run(run.inputs, run.options)) {
                return signature.outputs()
                        .stream()
                        .map(spec -> copy(spec, (OnnxTensor) result.get(spec.name()).orElseThrow()))
                        .toList();
            }
        } catch (OrtException e) {
            throw new SwarmException(NeuralCodes.INFERENCE_FAILED, "the model fails on this input: " + reason(e), e);
        }
    }

    private static Tensor copy(TensorSpec spec, OnnxTensor output) {
        long bytes = output.getInfo().getNumElements() * spec.datatype().bytes();
        if (bytes > LARGEST_OUTPUT) {
            throw new SwarmException(ErrorCode.TOO_LARGE, "output '" + spec.name() + "' has " + bytes
                    + " bytes, allowed are " + LARGEST_OUTPUT + "; send fewer rows");
        }
        return new Tensor(spec.name(), spec.datatype(), output.getInfo().getShape(),
                bytes == 0 ? new byte[0] : output.getByteBuffer().array());
    }

    /** The library's message without its code and the name of our file. */
    static String reason(Exception cause) {
        var reason = String.valueOf(cause.getMessage())
                .replaceFirst("^Error code - \\w+ - message: (Load model from .*? failed:)?", "")
                .strip();
        return reason.substring(0, Math.min(reason.length(), LONGEST_REASON));
    }

    @Override
    public void close() {
        try {
            session.close();
        } catch (OrtException e) {
            throw new IllegalStateException("a session cannot be closed", e);
        }
    }

    /** The native objects of a run. An abort must not meet options that are being freed. */
    private static final class Run implements AutoCloseable {
        final Map<String, OnnxTensor> inputs = new HashMap<>();
        final OrtSession.RunOptions options;
        private boolean closed;

        Run() throws OrtException {
            options = new OrtSession.RunOptions();
            options.setLogLevel(OrtLoggingLevel.ORT_LOGGING_LEVEL_FATAL);
        }

        synchronized void abort() {
            try {
                if (!closed) {
                    options.setTerminate(true);
                }
            } catch (OrtException e) {
                throw new IllegalStateException("a run cannot be aborted", e);
            }
        }

        @Override
        public synchronized void close() {
            closed = true;
            options.close();
            inputs.values().forEach(OnnxTensor::close);
        }
    }
}
