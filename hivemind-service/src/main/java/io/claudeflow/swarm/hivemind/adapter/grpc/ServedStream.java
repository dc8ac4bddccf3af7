package io.claudeflow.swarm.hivemind.adapter.grpc;

import com.google.protobuf.MessageLite;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.GrpcServerRequest;
import io.vertx.grpc.server.GrpcServerResponse;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server side of a stream, for agents and clients: frames are sent once per tick, and the stream ends if the peer does not read, or
 * does not send a first frame in time. One context.
 *
 * @param <I> a message from the peer
 * @param <F> one frame to the peer
 * @param <O> a message with several such frames
 */
final class ServedStream<I, F extends MessageLite, O> {
    private static final Logger LOG = LoggerFactory.getLogger(ServedStream.class);
    /** How long the peer has to receive the reason of an end before the stream is reset. */
    private static final long RESET = 1_000;

    private final Peer peer;
    private final Context context;
    private final GrpcServerRequest<I, O> request;
    private final GrpcServerResponse<I, O> response;
    private final StreamReset reset = StreamReset.ofCurrentCall();
    private final FrameWriter<F, O> writer;
    private final Runnable ended;
    private final long firstFrame;
    private boolean closed;

    /**
     * The other end of the stream.
     *
     * @param kind  {@code agent} or {@code client}
     * @param id    for the log
     * @param first the name of its required first frame
     */
    record Peer(String kind, Object id, String first) {}

    /** @param ended called once, when the stream is over */
    ServedStream(Peer peer, Context context, GrpcServerRequest<I, O> request, Function<List<F>, O> message,
            Runnable ended) {
        this.peer = peer;
        this.context = context;
        this.request = request;
        this.response = request.response();
        this.ended = ended;
        this.writer = new FrameWriter<>(context, response, message, TransportLimits.AGENT_WINDOW,
                TransportLimits.AGENT_QUEUE,
                reason -> refuse("the " + peer.kind() + " does not read its stream: " + reason));
        this.firstFrame = context.owner()
                .setTimer(TransportLimits.FIRST_FRAME,
                        _ -> refuse("nothing was said within " + TransportLimits.FIRST_FRAME / 1000
                                + " s; send " + peer.first() + " first"));
    }

    /** Opens the stream; the peer sees its headers at once. */
    void open(Handler<I> received) {
        request.handler(received);
        request.endHandler(_ -> end());
        request.exceptionHandler(_ -> gone());
        request.errorHandler(_ -> gone());
        response.exceptionHandler(_ -> gone());
        response.writeHead().onFailure(_ -> gone());
    }

    /** The peer has sent a message. */
    void heard() {
        context.owner().cancelTimer(firstFrame);
    }

    void pause() {
        request.pause();
    }

    void resume() {
        request.resume();
    }

    void send(F frame) {
        writer.send(frame);
    }

    /** Ends the stream after everything sent so far has left. */
    void end() {
        if (!closed) {
            writer.finish();
            finish(response.end());
        }
    }

    /** Ends the stream with a reason, which the peer sees if it still reads. */
    private void refuse(String reason) {
        if (!closed) {
            LOG.atWarn()
                    .addKeyValue("peer", peer.kind())
                    .addKeyValue("id", peer.id())
                    .addKeyValue("reason", reason)
                    .log("stream ended");
            finish(response.status(GrpcStatus.RESOURCE_EXHAUSTED).statusMessage(reason).end());
        }
    }

    private void finish(Future<Void> written) {
        long timer = context.owner().setTimer(RESET, _ -> reset.send());
        written.onSuccess(_ -> context.owner().cancelTimer(timer)).onFailure(_ -> reset.send());
        gone();
    }

    private void gone() {
        if (!closed) {
            closed = true;
            writer.stop();
            context.owner().cancelTimer(firstFrame);
            ended.run();
        }
    }

    boolean closed() {
        return closed;
    }
}
