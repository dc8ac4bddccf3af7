package io.claudeflow.swarm.neural.adapter.onnx;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.ArrayList;
import java.util.List;

/** A protobuf message that is put together from pieces, which are not copied until it is written. */
final class WireDraft {
    private final List<ByteBuffer> pieces = new ArrayList<>();
    private int size;

    /** Adds bytes as they are. */
    WireDraft append(ByteBuffer piece) {
        pieces.add(piece);
        size += piece.remaining();
        return this;
    }

    /** Adds a field whose value is a message, a text or bytes. */
    WireDraft with(int number, ByteBuffer value) {
        return with(number, new WireDraft().append(value));
    }

    WireDraft with(int number, WireDraft value) {
        var head = new byte[CodedOutputStream.computeTagSize(number)
                + CodedOutputStream.computeUInt32SizeNoTag(value.size)];
        try {
            var out = CodedOutputStream.newInstance(head);
            out.writeTag(number, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            out.writeUInt32NoTag(value.size);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        append(ByteBuffer.wrap(head));
        value.pieces.forEach(this::append);
        return this;
    }

    void writeTo(OutputStream out) throws IOException {
        var channel = Channels.newChannel(out);
        for (var piece : pieces) {
            // This kind of channel writes all that it gets.
            channel.write(piece.duplicate());
        }
    }
}
