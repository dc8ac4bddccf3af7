package io.claudeflow.swarm.mesh.neural;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * An input or output of a model.
 *
 * @param data the elements in row-major order, little-endian
 */
public record Tensor(String name, DataType datatype, long[] shape, byte[] data) {
    public static Tensor of(String name, float[] values, long... shape) {
        var tensor = new Tensor(name, DataType.FP32, shape, new byte[values.length * Float.BYTES]);
        tensor.buffer().asFloatBuffer().put(values);
        return tensor;
    }

    public static Tensor of(String name, long[] values, long... shape) {
        var tensor = new Tensor(name, DataType.INT64, shape, new byte[values.length * Long.BYTES]);
        tensor.buffer().asLongBuffer().put(values);
        return tensor;
    }

    /** A view of the data, at its first element. */
    public ByteBuffer buffer() {
        return ByteBuffer.wrap(data).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** The elements of an FP32 tensor. */
    public float[] floats() {
        var values = new float[data.length / Float.BYTES];
        buffer().asFloatBuffer().get(values);
        return values;
    }

    public Tensor named(String other) {
        return new Tensor(other, datatype, shape, data);
    }
}
