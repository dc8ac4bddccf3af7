package io.claudeflow.swarm.neural.adapter.onnx;

import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A protobuf message that is read where it lies. The protobuf library would copy a model of 1 GiB to the heap. Methods throw
 * UncheckedIOException if the bytes are no message.
 */
final class WireMessage {
    private static final int VARINT_BITS = 7;

    private final ByteBuffer bytes;

    /** The field lies from {@code begin} to {@code end}, and its value begins at {@code value}. */
    private record Field(int number, boolean delimited, int begin, int value, int end) {}

    private WireMessage(ByteBuffer bytes) {
        this.bytes = bytes;
    }

    /** A file, for as long as the arena is open. */
    static WireMessage of(Path file, Arena arena) {
        return new WireMessage(map(file, arena));
    }

    static ByteBuffer map(Path file, Arena arena) {
        try (var channel = FileChannel.open(file)) {
            return channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena).asByteBuffer();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<WireMessage> messages(int number) {
        return fields(its -> its == number).stream().filter(Field::delimited).map(this::value).toList();
    }

    /** Empty if the field is missing. */
    WireMessage message(int number) {
        var all = messages(number);
        return all.isEmpty() ? new WireMessage(ByteBuffer.allocate(0)) : all.getLast();
    }

    String text(int number) {
        return message(number).text();
    }

    String text() {
        var utf8 = new byte[bytes.limit()];
        bytes.get(0, utf8);
        return new String(utf8, StandardCharsets.UTF_8);
    }

    boolean has(int number) {
        return !fields(its -> its == number).isEmpty();
    }

    /** The values of a field of whole numbers, packed or not. */
    List<Long> numbers(int number) {
        var numbers = new ArrayList<Long>();
        for (var field : fields(its -> its == number)) {
            for (var in = value(field).bytes; in.hasRemaining();) {
                numbers.add(varint(in));
            }
        }
        return numbers;
    }

    /** A copy without the fields of those numbers. */
    WireDraft without(Integer... numbers) {
        var draft = new WireDraft();
        int copied = 0;
        for (var field : fields(List.of(numbers)::contains)) {
            draft.append(slice(copied, field.begin()));
            copied = field.end();
        }
        return draft.append(slice(copied, bytes.limit()));
    }

    /**
     * Replaces the messages in some fields.
     *
     * @param change gets the field's number and its message, and returns null to keep it
     * @return null if all are kept
     */
    @Nullable
    WireDraft replacing(IntPredicate numbers, BiFunction<Integer, WireMessage, @Nullable WireDraft> change) {
        var draft = new WireDraft();
        int copied = 0;
        for (var field : fields(numbers)) {
            var changed = field.delimited() ? change.apply(field.number(), value(field)) : null;
            if (changed != null) {
                draft.append(slice(copied, field.begin())).with(field.number(), changed);
                copied = field.end();
            }
        }
        return copied == 0 ? null : draft.append(slice(copied, bytes.limit()));
    }

    private WireMessage value(Field field) {
        return new WireMessage(slice(field.value(), field.end()));
    }

    private ByteBuffer slice(int begin, int end) {
        return bytes.slice(begin, end - begin);
    }

    private List<Field> fields(IntPredicate numbers) {
        var fields = new ArrayList<Field>();
        for (var in = bytes.duplicate(); in.hasRemaining();) {
            var field = next(in);
            if (numbers.test(field.number())) {
                fields.add(field);
            }
        }
        return fields;
    }

    private static Field next(ByteBuffer in) {
        int begin = in.position();
        int tag = (int) varint(in);
        int type = WireFormat.getTagWireType(tag);
        long length = switch (type) {
            case WireFormat.WIRETYPE_VARINT -> {
                int first = in.position();
                var _ = varint(in);
                int end = in.position();
                in.position(first);
                yield end - first;
            }
            case WireFormat.WIRETYPE_FIXED32 -> Integer.BYTES;
            case WireFormat.WIRETYPE_FIXED64 -> Long.BYTES;
            case WireFormat.WIRETYPE_LENGTH_DELIMITED -> varint(in);
            default -> throw malformed();
        };
        if (length < 0 || length > in.remaining()) {
            throw malformed();
        }
        int value = in.position();
        in.position(value + (int) length);
        return new Field(WireFormat.getTagFieldNumber(tag), type == WireFormat.WIRETYPE_LENGTH_DELIMITED, begin, value,
                in.position());
    }

    private static long varint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE && in.hasRemaining(); shift += VARINT_BITS) {
            byte next = in.get();
            value |= (long) (next & Byte.MAX_VALUE) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw malformed();
    }

    private static UncheckedIOException malformed() {
        return new UncheckedIOException(new IOException("it is no protobuf message"));
    }
}
