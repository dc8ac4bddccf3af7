package io.claudeflow.swarm.mesh.neural;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoublePredicate;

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

    /** A tensor of type BYTES. */
    public static Tensor ofTexts(String name, List<String> texts, long... shape) {
        return ofBytes(name, texts.stream().map(text -> text.getBytes(StandardCharsets.UTF_8)).toList(), shape);
    }

    /** A tensor of type BYTES, from texts in UTF-8. */
    public static Tensor ofBytes(String name, List<byte[]> texts, long... shape) {
        var tensor = new Tensor(name, DataType.BYTES, shape,
                new byte[texts.stream().mapToInt(text -> Integer.BYTES + text.length).sum()]);
        var data = tensor.buffer();
        texts.forEach(text -> data.putInt(text.length).put(text));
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

    /** The elements of a BYTES tensor. Throws IllegalArgumentException if one is incomplete or not in UTF-8. */
    public List<String> texts() {
        var texts = new ArrayList<String>();
        var decoder = StandardCharsets.UTF_8.newDecoder();
        for (var rest = buffer(); rest.hasRemaining();) {
            int length = rest.remaining() < Integer.BYTES ? -1 : rest.getInt();
            if (length < 0 || length > rest.remaining()) {
                throw new IllegalArgumentException("text " + texts.size()
                        + " is incomplete; each text follows its length in 4 bytes, little-endian");
            }
            try {
                texts.add(decoder.decode(rest.slice(rest.position(), length)).toString());
            } catch (CharacterCodingException e) {
                throw new IllegalArgumentException("text " + texts.size() + " has to be in UTF-8", e);
            }
            rest.position(rest.position() + length);
        }
        return texts;
    }

    /** The index of the first floating-point element that passes a test; -1 if there is none, as in tensors of other types. */
    public int indexOf(DoublePredicate test) {
        var all = buffer();
        int count = datatype.floating() ? data.length / datatype.bytes() : 0;
        for (int at = 0; at < count; at++) {
            // With an index, and without a position to advance, the loop for the usual type is several times as fast.
            if (test.test(
                    datatype == DataType.FP32 ? all.getFloat(at * Float.BYTES) : datatype.get(all).doubleValue())) {
                return at;
            }
        }
        return -1;
    }

    public Tensor named(String other) {
        return new Tensor(other, datatype, shape, data);
    }
}
