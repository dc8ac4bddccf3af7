package io.claudeflow.swarm.mesh.neural;

import java.nio.ByteBuffer;

/** The element types of tensors, named as in the Open Inference Protocol. */
public enum DataType {
    BOOL(1),
    UINT8(1),
    INT8(1),
    INT16(2),
    INT32(4),
    INT64(8),
    FP32(4),
    FP64(8),
    FP16(2),
    /** Texts in UTF-8, each behind its length in 4 bytes. {@link Tensor#texts} reads them. */
    BYTES(4);

    private final int bytes;

    DataType(int bytes) {
        this.bytes = bytes;
    }

    /** The size of an element; for BYTES, that of an empty text. */
    public int bytes() {
        return bytes;
    }

    public boolean floating() {
        return this == FP16 || this == FP32 || this == FP64;
    }

    /** Reads one element; BOOL as 0 or 1. Throws UnsupportedOperationException for BYTES. */
    public Number get(ByteBuffer from) {
        return switch (this) {
            case BOOL, UINT8 -> Byte.toUnsignedInt(from.get());
            case INT8 -> from.get();
            case INT16 -> from.getShort();
            case INT32 -> from.getInt();
            case INT64 -> from.getLong();
            case FP32 -> from.getFloat();
            case FP64 -> from.getDouble();
            case FP16 -> Float.float16ToFloat(from.getShort());
            case BYTES -> throw new UnsupportedOperationException("a text is no number; use Tensor.texts");
        };
    }

    /** Writes one element, and says whether it is in the range of this type. Throws UnsupportedOperationException for BYTES. */
    public boolean put(ByteBuffer into, Number value) {
        int at = into.position();
        switch (this) {
            case BOOL -> into.put((byte) (value.byteValue() & 1));
            case UINT8, INT8 -> into.put(value.byteValue());
            case INT16 -> into.putShort(value.shortValue());
            case INT32 -> into.putInt(value.intValue());
            case INT64 -> into.putLong(value.longValue());
            case FP32 -> into.putFloat(value.floatValue());
            case FP64 -> into.putDouble(value.doubleValue());
            case FP16 -> into.putShort(Float.floatToFloat16(value.floatValue()));
            case BYTES -> throw new UnsupportedOperationException("a text is no number; use Tensor.ofTexts");
        }
        double written = get(into.position(at)).doubleValue();
        return floating() ? Double.isFinite(written) : written == value.doubleValue();
    }
}
