package io.claudeflow.swarm.memory.adapter.walk;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Repeats a job on a virtual thread of its own, until it is stopped. */
public abstract class RepeatedJob {
    private final Promise<Void> ended = Promise.promise();
    private @Nullable Thread thread;

    /** One run of the job. */
    protected interface Round {
        /** Returns the pause before the next run. */
        Duration run() throws InterruptedException;
    }

    protected void repeat(String name, Round round) {
        thread = Thread.ofVirtual().name(name).start(() -> {
            try {
                while (true) {
                    Thread.sleep(round.run());
                }
            } catch (InterruptedException e) {
                ended.complete();
            }
        });
    }

    /** Interrupts the job, and completes when it has ended or was never started. */
    public Future<Void> stop() {
        if (thread == null) {
            return Future.succeededFuture();
        }
        thread.interrupt();
        return ended.future();
    }
}
