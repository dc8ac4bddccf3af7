package io.claudeflow.swarm.kit.bus;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.MessageCodec;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A message on the bus: the record itself inside a JVM, its JSON between JVMs. The receiver reads the JSON as the type that its channel
 * declares. So messages have no class names, and a peer cannot choose which class is loaded.
 */
final class BusMessage {
    private final Class<?> type;
    private final @Nullable Object value;
    private final byte[] json;

    private BusMessage(Class<?> type, @Nullable Object value, byte[] json) {
        this.type = type;
        this.value = value;
        this.json = json;
    }

    static BusMessage of(Class<?> type, Object value) {
        return new BusMessage(type, value, new byte[0]);
    }

    <T> T as(Class<T> wanted) throws IOException {
        return value != null ? wanted.cast(value) : Json.MAPPER.readValue(json, wanted);
    }

    /** Writes JSON only when the message leaves the JVM. */
    static final class Codec implements MessageCodec<BusMessage, BusMessage> {
        static final String NAME = "swarm-parcel";

        @Override
        public void encodeToWire(Buffer buffer, BusMessage message) {
            byte[] json = message.json;
            if (message.value != null) {
                try {
                    json = Json.MAPPER.writerFor(message.type).writeValueAsBytes(message.value);
                } catch (JsonProcessingException e) {
                    throw new IllegalArgumentException("no JSON for " + message.type.getSimpleName(), e);
                }
            }
            buffer.appendInt(json.length).appendBytes(json);
        }

        @Override
        public BusMessage decodeFromWire(int position, Buffer buffer) {
            int length = buffer.getInt(position);
            return new BusMessage(Object.class, null, buffer.getBytes(position + 4, position + 4 + length));
        }

        @Override
        public BusMessage transform(BusMessage message) {
            return message;
        }

        @Override
        public String name() {
            return NAME;
        }

        @Override
        public byte systemCodecID() {
            return -1;
        }
    }
}
