package io.claudeflow.swarm.kit.http;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads request bodies. Limits the size of each body, the time it may take, and the memory of all bodies together. vertx-web's BodyHandler
 * has only the first limit, and parses as a form what curl sends by default. Any event loop.
 */
public final class BodyReader {
    private static final Logger LOG = LoggerFactory.getLogger(BodyReader.class);
    private static final Refusal PLAIN = (length, most) -> "the body has " + length + " bytes or more, allowed are "
            + most;
    /** Time for the answer to be sent before the connection is closed, in milliseconds. */
    private static final long CLOSE_DELAY_MILLIS = 1_000;
    /** A body that exceeds its limit by more bytes is not read to its end, unless it is refused at once. Its connection is closed after the answer. */
    private static final long MAX_DISCARDED_BYTES = 16L << 20;

    private final Vertx vertx;
    private final long all;
    private final Duration time;
    private final AtomicLong held = new AtomicLong();

    /** The messages for refused bodies, in the words of an API. */
    @FunctionalInterface
    public interface Refusal {
        /** @param length bytes received so far */
        String tooLarge(long length, int most);

        /**
         * Whether a body that is too long is refused as soon as this is known. The rest is then read and discarded, however long it is, and
         * the connection stays open. Otherwise the body is refused after its end.
         */
        default boolean atOnce() {
            return false;
        }

        default String late(Duration time) {
            return "the body did not come within " + time;
        }

        default String exhausted() {
            return "too many bodies are on their way: send it again later";
        }
    }

    /**
     * @param all  limit for the bodies that are being read or worked on, all together, in bytes
     * @param time limit for receiving one body
     */
    public BodyReader(Vertx vertx, long all, Duration time) {
        this.vertx = vertx;
        this.all = all;
        this.time = time;
    }

    /**
     * A handler that reads the body and passes it to {@code work}, which sends the response. A failure of either fails the request.
     *
     * @see #read
     */
    public Handler<RoutingContext> handler(int most, BiFunction<RoutingContext, Buffer, Future<?>> work) {
        return handler(most, PLAIN, work);
    }

    /** The same with an API's own messages. */
    public Handler<RoutingContext> handler(int most, Refusal refusal,
            BiFunction<RoutingContext, Buffer, Future<?>> work) {
        return routing -> read(routing.request(), most, refusal, body -> work.apply(routing, body).mapEmpty())
                .onFailure(routing::fail);
    }

    /**
     * Reads a body and passes it to {@code work}. It counts towards the limit for all bodies until that work has ended. A body that is too
     * long is read to its end before the future fails with TooLarge, because a client that still writes might not see the answer. Also
     * fails with RequestTimeout and Exhausted.
     *
     * @param most limit for this body, in bytes
     */
    public <T> Future<T> read(HttpServerRequest request, int most, Refusal refusal, Function<Buffer, Future<T>> work) {
        var body = new Body(request, most, refusal);
        request.handler(body::add);
        request.exceptionHandler(cause -> body.fail(new UnreadableRequestException("body",
                "broke off: " + cause.getMessage())));
        request.endHandler(_ -> body.end());
        var announced = request.getHeader("Content-Length");
        if (refusal.atOnce() && announced != null && Long.parseLong(announced) > most) {
            body.fail(body.tooLarge());
        }
        return body.whole.future().compose(whole -> {
            int length = whole.length();
            return Future.succeededFuture(whole).compose(work).andThen(_ -> held.addAndGet(-length));
        });
    }

    private final class Body {
        private final HttpServerRequest request;
        private final int most;
        private final Refusal refusal;
        private final Promise<Buffer> whole = Promise.promise();
        private final Buffer gathered = Buffer.buffer();
        private long timer = -1;
        private long length;
        private boolean full;

        Body(HttpServerRequest request, int most, Refusal refusal) {
            this.request = request;
            this.most = most;
            this.refusal = refusal;
            // Most bodies arrive together with their headers, and need no timer.
            vertx.runOnContext(_ -> startTimer());
        }

        private void startTimer() {
            if (!whole.future().isComplete()) {
                timer = vertx.setTimer(time.toMillis(), _ -> {
                    fail(new SwarmException(ErrorCode.REQUEST_TIMEOUT, refusal.late(time)));
                    abandon();
                });
            }
        }

        void add(Buffer chunk) {
            length += chunk.length();
            if (whole.future().isComplete()) {
                return;
            }
            if (length > most && refusal.atOnce()) {
                fail(tooLarge());
            } else if (length > most + MAX_DISCARDED_BYTES) {
                fail(tooLarge());
                abandon();
            } else if (length <= most && !full) {
                gathered.appendBuffer(chunk);
                full = held.addAndGet(chunk.length()) > all;
            }
        }

        void end() {
            if (length > most) {
                fail(tooLarge());
            } else if (full) {
                fail(new SwarmException(ErrorCode.EXHAUSTED, refusal.exhausted()));
            } else if (whole.tryComplete(gathered)) {
                vertx.cancelTimer(timer);
            }
        }

        void fail(Throwable cause) {
            if (whole.tryFail(cause)) {
                vertx.cancelTimer(timer);
                held.addAndGet(-gathered.length());
            }
        }

        /** Closes the connection, or resets the HTTP/2 stream, after the time for the answer to be sent. */
        private void abandon() {
            vertx.setTimer(CLOSE_DELAY_MILLIS, _ -> {
                var gone = request.version() == HttpVersion.HTTP_2
                        ? request.response().reset()
                        : request.connection().close();
                gone.onFailure(cause -> LOG.atDebug().setCause(cause).log("was gone already"));
            });
        }

        private SwarmException tooLarge() {
            return new SwarmException(ErrorCode.TOO_LARGE, refusal.tooLarge(length, most));
        }
    }
}
