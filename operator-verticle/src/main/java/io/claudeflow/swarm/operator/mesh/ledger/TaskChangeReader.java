package io.claudeflow.swarm.operator.mesh.ledger;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.TailTasks;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.operator.shared.retry.SyncLoop;
import io.vertx.core.Promise;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the ledger's task changes by long polling, on its own virtual thread. A change of leader ends a pending request at once. */
public final class TaskChangeReader extends SyncLoop {
    private static final Logger LOG = LoggerFactory.getLogger(TaskChangeReader.class);
    private static final int LARGEST = 256;
    private static final Duration LONG_POLL_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration GRACE = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final HivemindClient hivemind;
    private final TaskStateCache states;
    private volatile @Nullable Promise<HivemindReply> asked;

    public TaskChangeReader(HivemindClient hivemind, TaskStateCache states) {
        this.hivemind = hivemind;
        this.states = states;
    }

    /** Another leader was heard: fails the request that is pending at the former one. */
    public void leaderChanged() {
        wake();
        var outstanding = asked;
        if (outstanding != null) {
            outstanding.tryFail(new SwarmException(ErrorCode.UNAVAILABLE, "the hive-mind has another leader"));
        }
    }

    @Override
    protected Duration round() {
        try {
            read();
            return Duration.ZERO;
        } catch (SwarmException e) {
            LOG.atDebug().setCause(e).log("tail interrupted");
            return PAUSE;
        }
    }

    private void read() {
        Promise<HivemindReply> promise = Promise.promise();
        asked = promise;
        var command = new TailTasks(states.position(), LARGEST, LONG_POLL_TIMEOUT);
        hivemind.once(command, LONG_POLL_TIMEOUT.plus(GRACE))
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
}
