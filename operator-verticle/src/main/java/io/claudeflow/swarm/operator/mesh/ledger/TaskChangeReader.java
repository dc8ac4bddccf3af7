package io.claudeflow.swarm.operator.mesh.ledger;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.TailTasks;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the ledger's task changes by long polling, on its own virtual thread. A change of leader ends a pending request at once. */
public final class TaskChangeReader implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TaskChangeReader.class);
    private static final int LARGEST = 256;
    private static final Duration LONG_POLL_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration GRACE = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final HivemindClient hivemind;
    private final TaskStateCache states;
    private final Object monitor = new Object();
    private @Nullable Promise<HivemindReply> asked;
    private boolean leaderChanged;
    private @Nullable Thread thread;

    public TaskChangeReader(HivemindClient hivemind, TaskStateCache states) {
        this.hivemind = hivemind;
        this.states = states;
    }

    public void start(ThreadFactory threads) {
        var running = threads.newThread(this::run);
        thread = running;
        running.start();
    }

    /** Another leader was heard: fails the request that is pending at the former one. */
    public void leaderChanged() {
        Promise<HivemindReply> outstanding;
        synchronized (monitor) {
            leaderChanged = true;
            monitor.notifyAll();
            outstanding = asked;
        }
        if (outstanding != null) {
            outstanding.tryFail(new SwarmException(ErrorCode.UNAVAILABLE, "the hive-mind has another leader"));
        }
    }

    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                try {
                    read();
                } catch (SwarmException e) {
                    LOG.atDebug().setCause(e).log("tail interrupted");
                    pause();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void read() {
        Promise<HivemindReply> promise = Promise.promise();
        synchronized (monitor) {
            asked = promise;
            leaderChanged = false;
        }
        var command = new TailTasks(states.position(), LARGEST, LONG_POLL_TIMEOUT);
        hivemind.once(CommandTrigger.TAIL, command, LONG_POLL_TIMEOUT.plus(GRACE))
                .onSuccess(promise::tryComplete)
                .onFailure(promise::tryFail);
        switch (promise.future().await()) {
            case HivemindReply.TaskPage page -> states.heard(page);
            case HivemindReply.Resync _ -> states.resync();
            case HivemindReply.StaleEpoch _ -> states.resync();
            case HivemindReply other -> throw new SwarmException(ErrorCode.UNAVAILABLE,
                    "cannot tail the ledger from that position: " + other);
        }
    }

    private void pause() throws InterruptedException {
        synchronized (monitor) {
            if (!leaderChanged) {
                monitor.wait(PAUSE.toMillis());
            }
        }
    }

    @Override
    public void close() {
        var running = thread;
        if (running != null) {
            running.interrupt();
        }
    }
}
