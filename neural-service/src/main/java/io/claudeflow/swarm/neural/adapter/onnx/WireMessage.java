package io.claudeflow.swarm.neural.adapter.onnx;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;

/**
 * A protobuf message that is read and changed without a copy of its bytes. Generated classes would hold a model of 1 GiB on the heap.
 * Methods throw UncheckedIOException if the bytes are no message.
 */
record WireMessage(ByteString bytes) {
    static final WireMessage EMPTY = new WireMessage(ByteString.EMPTY);

    /** The field lies from {@code begin} to {@code end}, and its value begins at {@code value}. */
    private record Field(int tag, int begin, int value, int end) {
        boolean delimited() {
            return WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED;
        }
    }

    /** The content of a file, for as long as the arena is open. */
    static ByteString map(Path file, Arena arena) {
        try (var channel = FileChannel.open(file)) {
            return UnsafeByteOperations
                    .unsafeWrap(channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena).asByteBuffer());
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
        return all.isEmpty() ? EMPTY : all.getLast();
    }

    String text(int number) {
        return message(number).bytes.toStringUtf8();
    }

    boolean has(int number) {
        return !fields(its -> its == number).isEmpty();
    }

    /** The values of a field of whole numbers, packed or not. */
    List<Long> numbers(int number) {
        var numbers = new ArrayList<Long>();
        try {
            for (var field : fields(its -> its == number)) {
                for (var in = value(field).bytes.newCodedInput(); !in.isAtEnd();) {
                    numbers.add(in.readInt64());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return numbers;
    }

    /** With one more field, which is a message, a text or bytes. */
    WireMessage with(int number, ByteString value) {
        var head = ByteString.newOutput();
        try {
            var out = CodedOutputStream.newInstance(head, 2 * Long.BYTES);
            out.writeTag(number, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            out.writeUInt32NoTag(value.size());
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new WireMessage(bytes.concat(head.toByteString()).concat(value));
    }

    WireMessage without(int number) {
        var rest = bytes;
        for (var field : fields(its -> its == number).reversed()) {
            rest = rest.substring(0, field.begin()).concat(rest.substring(field.end()));
        }
        return new WireMessage(rest);
    }

    /**
     * Replaces the messages in some fields.
     *
     * @param change gets the field's number and its message, and returns that same object to keep it
     * @return this object if all are kept
     */
    @SuppressWarnings("ReferenceEquality")
    WireMessage replacing(IntPredicate numbers, BiFunction<Integer, WireMessage, WireMessage> change) {
        var parts = new ArrayList<ByteString>();
        int copied = 0;
        for (var field : fields(numbers)) {
            int number = WireFormat.getTagFieldNumber(field.tag());
            var before = value(field);
            var after = field.delimited() ? change.apply(number, before) : before;
            if (after != before) {
                parts.add(new WireMessage(bytes.substring(copied, field.begin())).with(number, after.bytes).bytes);
                copied = field.end();
            }
        }
        return parts.isEmpty() ? this : new WireMessage(ByteString.copyFrom(parts).concat(bytes.substring(copied)));
    }

    private WireMessage value(Field field) {
        return new WireMessage(bytes.substring(field.value(), field.end()));
    }

    private List<Field> fields(IntPredicate numbers) {
        var fields = new ArrayList<Field>();
        try {
            for (var in = bytes.newCodedInput(); !in.isAtEnd();) {
                var field = next(in);
                if (numbers.test(WireFormat.getTagFieldNumber(field.tag()))) {
                    fields.add(field);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return fields;
    }

    private static Field next(CodedInputStream in) throws IOException {
        int begin = in.getTotalBytesRead();
        int tag = in.readTag();
        int value = in.getTotalBytesRead();
        if (WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
            int length = in.readRawVarint32();
            value = in.getTotalBytesRead();
            in.skipRawBytes(length);
        } else {
            in.skipField(tag);
        }
        return new Field(tag, begin, value, in.getTotalBytesRead());
    }
}
