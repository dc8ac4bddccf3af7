package io.claudeflow.swarm.operator.mesh.memory;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.retry.SyncLoop;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the gateways whether the memory still takes writes. Their pods cannot show that, because they stay ready while the backend is away. */
public final class WriteWatch extends SyncLoop {
    private static final Logger LOG = LoggerFactory.getLogger(WriteWatch.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration INTERVAL_IN_DOUBT = Duration.ofSeconds(1);
    /** The gateways answer in turn, so one that is cut off from the backend does not speak for all. Neither does a short failover count. */
    private static final int ANSWERS_UNTIL_LOST = 4;

    private final MemoryGateway memory;
    private final Runnable changed;
    private volatile boolean lost;
    /** After a restart of this operator, the first answer counts, so that the condition does not vanish during an outage. */
    private int doubts = ANSWERS_UNTIL_LOST - 1;

    /** @param changed called when {@link #condition} has changed */
    public WriteWatch(MemoryGateway memory, Runnable changed) {
        this.memory = memory;
        this.changed = changed;
    }

    @Override
    protected Duration round() {
        try {
            boolean refused = memory.ask(new MemoryCommand.CheckWrites()) instanceof MemoryReply.Writes writes
                    && writes.lost();
            doubts = refused ? Math.min(ANSWERS_UNTIL_LOST, doubts + 1) : 0;
            if (lost != (doubts == ANSWERS_UNTIL_LOST)) {
                lost = !lost;
                changed.run();
            }
            return refused ? INTERVAL_IN_DOUBT : INTERVAL;
        } catch (SwarmException e) {
            LOG.atDebug().setCause(e).log("no gateway says whether writes succeed; the swarm may have no memory");
            return INTERVAL;
        }
    }

    /** The condition MemoryWritable, which exists only while it is false. */
    public Optional<ConditionState> condition() {
        return lost
                ? Optional.of(ConditionState.no(ConditionCatalog.MEMORY_WRITABLE, ConditionCatalog.MEMORY_UNAVAILABLE,
                        "The gateways run, but their backend acknowledges no writes; see its pods (component=memory)."))
                : Optional.empty();
    }
}
