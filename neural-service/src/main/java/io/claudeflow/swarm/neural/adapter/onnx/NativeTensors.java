package io.claudeflow.swarm.neural.adapter.onnx;

import ai.onnxruntime.NodeInfo;
import ai.onnxruntime.OnnxJavaType;
import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.TensorInfo;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.neural.DataType;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import io.claudeflow.swarm.neural.model.Signature.TensorSpec;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Copies tensors to and from ONNX Runtime. */
final class NativeTensors {
    private static final long LARGEST_OUTPUT = 16L << 20;
    private static final int ALIGNMENT = 64;

    private NativeTensors() {}

    /** Throws InvalidModel unless it is a tensor of a type that is served. */
    static TensorSpec spec(NodeInfo node) {
        var kind = "a sequence or a map";
        if (node.getInfo() instanceof TensorInfo info) {
            for (var type : DataType.values()) {
                // The Java types alone would take UINT32 for INT32.
                if (info.onnxType == TensorInfo.OnnxTensorType.mapFromJavaType(of(type))) {
                    return new TensorSpec(node.getName(), type, Arrays.stream(info.getShape()).boxed().toList());
                }
            }
            kind = "a tensor of " + info.onnxType.name().replace("ONNX_TENSOR_ELEMENT_DATA_TYPE_", "");
        }
        throw new SwarmException(NeuralCodes.INVALID_MODEL, "'" + node.getName() + "' is " + kind
                + "; export the model with tensors of " + Arrays.toString(DataType.values()));
    }

    private static OnnxJavaType of(DataType type) {
        return switch (type) {
            case FP16 -> OnnxJavaType.FLOAT16;
            case FP32 -> OnnxJavaType.FLOAT;
            case FP64 -> OnnxJavaType.DOUBLE;
            case BYTES -> OnnxJavaType.STRING;
            default -> OnnxJavaType.valueOf(type.name());
        };
    }

    /** The runtime would copy a buffer of the heap to native memory that only the garbage collector frees. */
    static ByteBuffer data(Tensor input, Arena arena) {
        return arena.allocate(input.data().length, ALIGNMENT)
                .asByteBuffer()
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(0, input.data());
    }

    static OnnxTensor create(Tensor input, Arena arena) throws OrtException {
        var environment = OrtEnvironment.getEnvironment();
        if (input.datatype() != DataType.BYTES) {
            return OnnxTensor.createTensor(environment, data(input, arena), input.shape(), of(input.datatype()));
        }
        var texts = input.texts();
        var tensor = OnnxTensor.createTensor(environment, texts.toArray(String[]::new), input.shape());
        NativeTexts.write(tensor, texts);
        return tensor;
    }

    /** Throws TooLarge. */
    static Tensor copy(TensorSpec spec, OnnxTensor output) {
        var info = output.getInfo();
        requireSmall(spec, info.getNumElements() * spec.datatype().bytes());
        if (info.getNumElements() == 0) {
            return new Tensor(spec.name(), spec.datatype(), info.getShape(), new byte[0]);
        }
        if (spec.datatype() != DataType.BYTES) {
            return new Tensor(spec.name(), spec.datatype(), info.getShape(), output.getByteBuffer().array());
        }
        requireSmall(spec, info.getNumElements() * spec.datatype().bytes() + NativeTexts.bytes(output));
        return Tensor.ofTexts(spec.name(), NativeTexts.read(output), info.getShape());
    }

    private static void requireSmall(TensorSpec spec, long bytes) {
        if (bytes > LARGEST_OUTPUT) {
            throw new SwarmException(ErrorCode.TOO_LARGE, "output '" + spec.name() + "' has " + bytes
                    + " bytes, allowed are " + LARGEST_OUTPUT + "; send fewer rows");
        }
    }
}
