package io.claudeflow.swarm.agent.recognition;

import io.claudeflow.swarm.kit.capacity.LruCache;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.time.AwakeClock;
import io.claudeflow.swarm.mesh.agent.WaitMessage;
import io.claudeflow.swarm.mesh.neural.Recognition;
import io.claudeflow.swarm.mesh.neural.RecognitionApi;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a few pictures at a time go to the neural service, and repeats their requests while the service is away or busy. A picture is rendered only
 * when it has its turn, so the pictures that wait take no memory. The pictures of a task share one patience, so that they do not wait one after the
 * other for a service that does not return. Any thread; blocks.
 */
public final class RecognitionQueue {
    /** The agents of a local swarm share one heap and one service. The service reads a picture on each processor while one more is rendered. */
    public static final RecognitionQueue SHARED = new RecognitionQueue(
            Math.clamp(Runtime.getRuntime().availableProcessors(), 2, 8) + 1, AwakeClock.SYSTEM::nanos,
            () -> LockSupport.parkNanos(Duration.ofSeconds(1).toNanos()));

    private static final Duration PATIENCE_IF_AWAY = Duration.ofMinutes(2);
    /** For a service that answers, but fetches its model or reads the pictures of others. */
    private static final Duration PATIENCE_IF_BUSY = Duration.ofMinutes(30);
    /** After a task has given up, its pictures ask the service again only this often. */
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(30);
    /** The picture itself may be what ends the service. */
    private static final int MAX_LOST_ANSWERS = 3;
    private static final int MAX_TASKS = 64;

    private final Semaphore turns;
    private final LongSupplier nanos;
    private final Runnable pause;
    private final LruCache<String, Outage> outages = new LruCache<>(MAX_TASKS);

    /** Renders a picture. */
    interface Rendering {
        byte[] render() throws IOException;
    }

    /**
     * The step that a picture belongs to.
     *
     * @param wanted false once the step no longer needs its pictures
     */
    record Caller(String taskUid, TextRecognizer service, BooleanSupplier wanted) {}

    /** @param pause waits between two attempts */
    RecognitionQueue(int turns, LongSupplier nanos, Runnable pause) {
        this.turns = new Semaphore(turns, true);
        this.nanos = nanos;
        this.pause = pause;
    }

    /**
     * Throws a SwarmException that says why the service has not read the picture, an IOException if the picture cannot be rendered, or
     * CancellationException once it is no longer wanted.
     */
    Recognition recognize(Caller caller, Rendering picture) throws IOException {
        var outage = outages.get(caller.taskUid(), Outage::new);
        Polling.until(caller.wanted(), millis -> turns.tryAcquire(millis, TimeUnit.MILLISECONDS));
        try {
            outage.throwIfGivenUp();
            return send(caller, picture.render(), outage);
        } finally {
            turns.release();
        }
    }

    private Recognition send(Caller caller, byte[] picture, Outage outage) {
        for (int lost = 0; caller.wanted().getAsBoolean(); pause.run()) {
            try {
                var recognition = Polling.result(caller.wanted(), caller.service().recognize(picture));
                outage.end();
                return recognition;
            } catch (SwarmException e) {
                var code = e.code();
                if (code.equals(RecognitionApi.MODEL_NOT_LOADED)) {
                    throw outage.giveUp(e);
                } else if (code.equals(RecognitionApi.MODEL_LOADING)) {
                    outage.failed(e, PATIENCE_IF_BUSY, WaitMessage.FETCHES);
                } else if (code.equals(ErrorCode.EXHAUSTED)) {
                    outage.failed(e, PATIENCE_IF_BUSY, WaitMessage.RECOGNIZES);
                } else if (code.equals(ErrorCode.UNAVAILABLE)
                        || code.equals(ErrorCode.INDETERMINATE) && ++lost < MAX_LOST_ANSWERS) {
                    outage.failed(e, PATIENCE_IF_AWAY, "it is starting, or does not answer");
                } else {
                    throw e;
                }
            }
        }
        throw new CancellationException();
    }

    /** Says why the pictures of a task wait, for a {@link WaitMessage}. */
    String reasonToWait(String taskUid) {
        return outages.find(taskUid).map(Outage::reason).orElse(WaitMessage.RECOGNIZES);
    }

    /** The failures of one task's requests since the last success. */
    private final class Outage {
        /** That of the present kind of failure; null: the last request has succeeded. */
        private @Nullable Duration patience;
        private long since;
        private String reason = WaitMessage.RECOGNIZES;
        private @Nullable SwarmException givenUp;
        private long lastProbe;

        synchronized String reason() {
            return reason;
        }

        synchronized void end() {
            reason = WaitMessage.RECOGNIZES;
            patience = null;
            givenUp = null;
        }

        /** Throws Unavailable if this kind of failure has lasted for too long. */
        synchronized void failed(SwarmException cause, Duration limit, String shown) {
            reason = shown;
            if (!limit.equals(patience)) {
                patience = limit;
                since = nanos.getAsLong();
            } else if (nanos.getAsLong() - since >= limit.toNanos()) {
                throw giveUp(new SwarmException(ErrorCode.UNAVAILABLE,
                        "the neural service has not been available for " + limit.toMinutes() + " minutes: "
                                + cause.getMessage() + "; see: swarm status",
                        cause));
            }
        }

        synchronized SwarmException giveUp(SwarmException cause) {
            givenUp = cause;
            lastProbe = nanos.getAsLong();
            return cause;
        }

        synchronized void throwIfGivenUp() {
            if (givenUp != null && nanos.getAsLong() - lastProbe < PROBE_INTERVAL.toNanos()) {
                throw givenUp;
            }
            givenUp = null;
        }
    }
}
