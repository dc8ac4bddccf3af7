package io.claudeflow.swarm.operator.mesh.ledger;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.AckTasks;
import io.claudeflow.swarm.operator.shared.retry.SyncLoop;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Acknowledges final task states to the ledger once they are written to the SwarmTask's status. Batches what gathers during a command;
 * retries until it succeeds. Keeps one entry per task. After a stop, the next mesh operator acknowledges the rest.
 */
public final class Acknowledgements extends SyncLoop {
    private static final Logger LOG = LoggerFactory.getLogger(Acknowledgements.class);
    private static final int LARGEST = 512;
    private static final Duration RETRY_DELAY = Duration.ofMillis(200);
    private static final Duration IDLE = Duration.ofHours(1);

    private final HivemindClient hivemind;
    private final TaskStateCache states;
    private final Map<String, Long> waiting = new ConcurrentHashMap<>();

    public Acknowledgements(HivemindClient hivemind, TaskStateCache states, ThreadFactory threads) {
        this.hivemind = hivemind;
        this.states = states;
        start(threads);
    }

    /** Queues the acknowledgement of a final state that is in the task's status. Does not block. */
    public void add(String taskUid, long seq) {
        waiting.merge(taskUid, seq, Math::max);
        wake();
    }

    @Override
    protected Duration round() {
        while (!waiting.isEmpty()) {
            var acks = waiting.entrySet()
                    .stream()
                    .limit(LARGEST)
                    .map(entry -> new AckTasks.Ack(entry.getKey(), entry.getValue()))
                    .toList();
            try {
                hivemind.ask(new AckTasks(List.copyOf(acks)), TraceContext.root());
            } catch (SwarmException e) {
                LOG.atDebug().addKeyValue("tasks", acks.size()).setCause(e).log("not acknowledged yet");
                return RETRY_DELAY;
            }
            acks.forEach(ack -> {
                waiting.remove(ack.taskUid(), ack.seq());
                states.acknowledged(ack.taskUid(), ack.seq());
            });
        }
        return IDLE;
    }
}
