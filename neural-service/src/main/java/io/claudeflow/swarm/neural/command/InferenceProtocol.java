package io.claudeflow.swarm.neural.command;

import io.claudeflow.swarm.mesh.neural.DataType;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.model.Limits;
import io.claudeflow.swarm.neural.model.VersionHistory;
import java.util.Arrays;
import java.util.List;

/** What the Open Inference Protocol has in common over HTTP and gRPC. */
public final class InferenceProtocol {
    public static final String SERVER = "swarm-neural";
    public static final String VERSION = "2";
    public static final String PLATFORM = "onnx_onnxv1";
    /** The protocol's extensions that this server supports. */
    public static final List<String> EXTENSIONS = List.of("binary_tensor_data");
    /** The limit of a request for an inference, in bytes. It has room for a batch of images. */
    public static final int MAX_INFERENCE_BYTES = 64 << 20;
    /** The limit of any other request, in bytes. */
    public static final int MAX_REQUEST_BYTES = 4 << 20;

    private InferenceProtocol() {}

    /** Throws Invalid. */
    public static DataType datatype(String field, String name) {
        try {
            return DataType.valueOf(name);
        } catch (IllegalArgumentException e) {
            throw Limits.invalid(field + ".datatype",
                    "is '" + name + "', allowed are " + Arrays.toString(DataType.values()));
        }
    }

    /** Throws Invalid if an element is out of the type's range. NaN stands for a missing floating-point value. */
    public static Tensor tensor(String field, String name, DataType type, long[] shape,
            List<? extends Number> elements) {
        var tensor = new Tensor(name, type, shape, new byte[elements.size() * type.bytes()]);
        var data = tensor.buffer();
        for (int at = 0; at < elements.size(); at++) {
            var element = elements.get(at);
            if (!type.put(data, element) && !(type.floating() && Double.isNaN(element.doubleValue()))) {
                throw Limits.invalid(field + ".data[" + at + "]",
                        "is " + element + ", which is no finite " + type);
            }
        }
        return tensor;
    }

    public static List<String> versions(VersionHistory history) {
        return history.versions().stream().map(version -> String.valueOf(version.number())).toList();
    }
}
