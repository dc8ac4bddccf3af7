package io.claudeflow.swarm.memory.adapter.http;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.BodyReader;
import io.claudeflow.swarm.kit.http.BodyReader.Refusal;
import io.claudeflow.swarm.memory.entry.Change.Edit;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.function.Function;

/** Reads values from request bodies and limits their length. Any event loop. */
final class ValueReader {
    /** Limit for one value, in bytes. */
    static final int MAX_BYTES = MemoryVariables.MAX_VALUE_BYTES;
    /** Limit for the values of all current requests together, in bytes. */
    private static final long ALL = 64L << 20;
    private static final Duration TIME = Duration.ofSeconds(10);
    private static final String TOO_LARGE = "the value is too long; allowed are " + MAX_BYTES + " bytes";
    private static final Refusal REFUSAL = new Refusal() {
        @Override
        public String tooLarge(long length, int most) {
            return TOO_LARGE;
        }

        @Override
        public boolean atOnce() {
            return true;
        }

        @Override
        public String late(Duration time) {
            return "the value did not come in time";
        }

        @Override
        public String exhausted() {
            return "too many values are on their way: send it again later";
        }
    };

    private final BodyReader bodies;
    private final StoreContext store;

    ValueReader(Vertx vertx, StoreContext store) {
        this.store = store;
        bodies = new BodyReader(vertx, ALL, TIME);
    }

    /** Reads the value of a request and passes it to a function on the memory's event loop. Fails with TooLarge, Exhausted or RequestTimeout. */
    <T> Future<T> read(HttpServerRequest request, Function<Buffer, Future<T>> then) {
        return bodies.read(request, MAX_BYTES, REFUSAL, body -> store.call(() -> then.apply(body)));
    }

    /** The same edit, but it fails with TooLarge if the new value is too long. */
    static Edit bounded(Edit edit) {
        return before -> {
            var after = edit.on(before);
            if (after.size() > MAX_BYTES) {
                throw new SwarmException(ErrorCode.TOO_LARGE, TOO_LARGE);
            }
            return after;
        };
    }
}
