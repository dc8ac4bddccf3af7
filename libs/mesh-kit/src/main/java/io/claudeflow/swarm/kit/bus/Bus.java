package io.claudeflow.swarm.kit.bus;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Typed channels on the event bus. Records are passed by reference inside a JVM, and as JSON between JVMs.
 *
 * <p>Failures: a {@link SwarmException} of the handler reaches the caller with its code. Without an answer before the deadline the code is
 * {@link ErrorCode#INDETERMINATE}, without a handler {@link ErrorCode#UNAVAILABLE}. The bus may lose messages, so every command has its own
 * idempotency key. Threads: any; handlers run on the context that registered them.
 */
public final class Bus {
    private static final Logger LOG = LoggerFactory.getLogger(Bus.class);

    private static final long LOSS_CHECK_MILLIS = 1_000;

    private final Vertx vertx;
    private final EventBus events;

    public Bus(Vertx vertx) {
        this.vertx = vertx;
        this.events = vertx.eventBus();
        try {
            events.registerCodec(new BusMessage.Codec());
        } catch (IllegalStateException alreadyRegistered) {
            // The services of a local swarm may share one Vert.x instance.
        }
    }

    /** Sends a request and waits for its reply, at most for the channel's deadline. */
    public <Q, R> Future<R> request(Channel<Q, R> channel, Q request, TraceContext trace) {
        return request(channel, request, trace, channel.deadline());
    }

    /** Sends a request and waits for its reply, at most for {@code deadline}. */
    public <Q, R> Future<R> request(Channel<Q, R> channel, Q request, TraceContext trace, Duration deadline) {
        var options = options(trace).setSendTimeout(Math.max(1, deadline.toMillis()));
        return events.<BusMessage>request(channel.address(), BusMessage.of(channel.request(), request), options)
                .map(reply -> open(reply.body(), channel.reply()))
                .recover(cause -> Future.failedFuture(translated(channel.address(), deadline, cause)));
    }

    /** From now on, this member sends the channel's requests only to replicas that are not silent, if there are any. */
    public Bus avoidingSilentReplicas(Channel<?, ?> channel) {
        if (((VertxInternal) vertx).clusterManager() instanceof ConsumerChanges consumers) {
            consumers.avoidSilentMembers(channel.address());
        }
        return this;
    }

    /**
    * Sends an idempotent request to any of the replicas that serve the channel. If one of them stops or falls silent before the reply has come,
    * the request is sent again, and the first reply counts. The other copy may take effect later.
    */
    public <Q, R> Future<R> requestAny(Channel<Q, R> channel, Q request, TraceContext trace, Duration deadline) {
        if (!(((VertxInternal) vertx).clusterManager() instanceof ConsumerChanges consumers)) {
            return request(channel, request, trace, deadline);
        }
        consumers.avoidSilentMembers(channel.address());
        var losses = new AtomicLong(consumers.losses(channel.address()));
        Promise<R> reply = ((VertxInternal) vertx).promise();
        request(channel, request, trace, deadline).onComplete(reply::tryComplete, reply::tryFail);
        long timer = vertx.setPeriodic(LOSS_CHECK_MILLIS, _ -> {
            long now = consumers.losses(channel.address());
            if (losses.getAndSet(now) != now) {
                request(channel, request, trace, deadline).onComplete(reply::tryComplete, cause -> {
                    // If no other replica takes it, the first one may still answer.
                    if (!SwarmException.hasCode(cause, ErrorCode.UNAVAILABLE)) {
                        reply.tryFail(cause);
                    }
                });
            }
        });
        return reply.future().andThen(_ -> vertx.cancelTimer(timer));
    }

    /** Whether a request has failed because nobody serves its channel. */
    public static boolean hadNoHandler(Throwable failure) {
        return failure.getCause() instanceof ReplyException reply && reply.failureType() == ReplyFailure.NO_HANDLERS;
    }

    /** Serves a channel until the registration is ended. Completes when all members of the cluster know the registration. */
    public <Q, R> Future<Registration> serve(Channel<Q, R> channel, BiFunction<Q, TraceContext, Future<R>> handler) {
        MessageConsumer<BusMessage> consumer = events.consumer(channel.address());
        consumer.handler(message -> answer(channel, handler, message));
        return consumer.completion().map(_ -> consumer::unregister);
    }

    private static <Q, R> void answer(Channel<Q, R> channel, BiFunction<Q, TraceContext, Future<R>> handler,
            Message<BusMessage> message) {
        Future<R> reply;
        try {
            var request = open(message.body(), channel.request());
            reply = handler.apply(request, TraceContext.parse(message.headers().get(TraceContext.HEADER)));
        } catch (RuntimeException e) {
            reply = Future.failedFuture(e);
        }
        reply.onSuccess(value -> message.reply(BusMessage.of(channel.reply(), value), options()))
                .onFailure(cause -> fail(message, cause));
    }

    private static void fail(Message<?> message, Throwable cause) {
        if (!(cause instanceof SwarmException)) {
            // The caller gets only the message; the stack trace of an internal error is logged here.
            LOG.atError().addKeyValue("address", message.address()).setCause(cause).log("handler failed");
        }
        var known = cause instanceof SwarmException swarm
                ? swarm
                : new SwarmException(ErrorCode.INTERNAL, String.valueOf(cause.getMessage()), cause);
        message.fail(known.code().blame().ordinal(), known.code().name() + ": " + known.getMessage());
    }

    /** Publishes to all subscribers, without confirmation. */
    public <T> void publish(Topic<T> topic, T message) {
        events.publish(topic.address(), BusMessage.of(topic.message(), message), options());
    }

    /** Subscribes until the registration is ended. */
    public <T> Future<Registration> subscribe(Topic<T> topic, Consumer<T> subscriber) {
        MessageConsumer<BusMessage> consumer = events.consumer(topic.address());
        consumer.handler(message -> subscriber.accept(open(message.body(), topic.message())));
        return consumer.completion().map(_ -> consumer::unregister);
    }

    /** A consumer on the bus. End it once. */
    @FunctionalInterface
    public interface Registration {
        Future<Void> end();
    }

    private static DeliveryOptions options() {
        return new DeliveryOptions().setCodecName(BusMessage.Codec.NAME);
    }

    private static DeliveryOptions options(TraceContext trace) {
        return options().addHeader(TraceContext.HEADER, trace.header());
    }

    private static <T> T open(BusMessage message, Class<T> type) {
        try {
            return message.as(type);
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, "not a " + type.getSimpleName() + ": " + e.getMessage(), e);
        }
    }

    private static Throwable translated(String address, Duration deadline, Throwable cause) {
        if (!(cause instanceof ReplyException reply)) {
            return cause;
        }
        return switch (reply.failureType()) {
            case TIMEOUT -> new SwarmException(ErrorCode.INDETERMINATE,
                    "no answer from " + address + " within " + deadline.toMillis() + " ms", reply);
            case NO_HANDLERS -> new SwarmException(ErrorCode.UNAVAILABLE, "nobody serves " + address, reply);
            case RECIPIENT_FAILURE -> decoded(reply);
            case ERROR -> new SwarmException(ErrorCode.INTERNAL, String.valueOf(reply.getMessage()), reply);
        };
    }

    private static SwarmException decoded(ReplyException reply) {
        var text = String.valueOf(reply.getMessage());
        int colon = text.indexOf(": ");
        var blames = ErrorCode.Blame.values();
        if (colon < 0 || reply.failureCode() < 0 || reply.failureCode() >= blames.length) {
            return new SwarmException(ErrorCode.INTERNAL, text, reply);
        }
        var code = new ErrorCode(text.substring(0, colon), blames[reply.failureCode()]);
        return new SwarmException(code, text.substring(colon + 2), reply);
    }
}
