package io.claudeflow.swarm.benchmarks.ledger;

import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Repeats an operation with a fixed number of concurrent ones, on one context. A round fails if an operation fails or gets no answer. */
final class ClosedLoop {
    static final String HEADER = "what,outstanding,round,done,seconds,per_s,p50_us,p99_us,max_us";
    private static final long GRACE_MILLIS = 10_000;

    private final Vertx vertx;
    private final Context context;
    /** Completes at the end of the current round. */
    private volatile Promise<Void> over = Promise.promise();

    ClosedLoop(Vertx vertx) {
        this.vertx = vertx;
        context = vertx.getOrCreateContext().exceptionHandler(this::failed);
    }

    /** Runs the action on the context, and waits for it. */
    void onContext(Runnable action) {
        Promise<Void> done = Promise.promise();
        context.runOnContext(_ -> {
            action.run();
            done.complete();
        });
        done.future().await();
    }

    /** Lets the current round fail. */
    void failed(Throwable cause) {
        over.tryFail(cause);
    }

    /** The measurements of one round. */
    record Round(String what, int outstanding, List<Long> micros, double seconds) {
        /** The measurements of both rounds together. */
        Round and(Round next) {
            return new Round(what, outstanding, Stream.concat(micros.stream(), next.micros.stream()).toList(),
                    seconds + next.seconds);
        }

        String line(int number) {
            var sorted = micros.stream().sorted().toList();
            return String.format(Locale.ROOT, "%s,%d,%d,%d,%.3f,%.0f,%d,%d,%d", what, outstanding, number,
                    sorted.size(), seconds, sorted.size() / seconds, sorted.get(sorted.size() / 2),
                    sorted.get((int) (sorted.size() * 0.99)), sorted.getLast());
        }
    }

    /**
     * Runs one round, until its time is over or {@code more} returns false.
     *
     * @param deed starts one operation, and runs its argument when the operation has ended
     */
    Round round(String what, int outstanding, int seconds, BooleanSupplier more, Consumer<Runnable> deed) {
        var micros = new ArrayList<Long>();
        Promise<Void> round = Promise.promise();
        over = round;
        long begun = System.nanoTime();
        long end = begun + TimeUnit.SECONDS.toNanos(seconds);
        var left = new int[]{outstanding};
        BooleanSupplier goesOn = () -> System.nanoTime() < end && more.getAsBoolean();
        onContext(() -> {
            for (int n = 0; n < outstanding; n++) {
                next(deed, micros, goesOn, () -> {
                    if (--left[0] == 0) {
                        round.tryComplete();
                    }
                });
            }
        });
        long timer = vertx.setTimer(TimeUnit.SECONDS.toMillis(seconds) + GRACE_MILLIS,
                _ -> round.tryFail(what + ": something has no answer"));
        round.future().await();
        vertx.cancelTimer(timer);
        return new Round(what, outstanding, micros, (System.nanoTime() - begun) / 1e9);
    }

    private static void next(Consumer<Runnable> deed, List<Long> micros, BooleanSupplier goesOn, Runnable over) {
        long begun = System.nanoTime();
        deed.accept(() -> {
            micros.add((System.nanoTime() - begun) / 1_000);
            if (goesOn.getAsBoolean()) {
                next(deed, micros, goesOn, over);
            } else {
                over.run();
            }
        });
    }
}
