package io.claudeflow.swarm.operator.mesh.ledger;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.AckTasks;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Acknowledges final task states to the ledger once they are written to the SwarmTask's status. Batches what gathers during a command;
 * retries until it succeeds. Keeps one entry per task.
 */
public final class Acknowledgements implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Acknowledgements.class);
    private static final int LARGEST = 512;

    private final HivemindClient hivemind;
    private final TaskStateCache states;
    private final Map<String, Long> waiting = new ConcurrentHashMap<>();
    private final BlockingQueue<Boolean> wake = new ArrayBlockingQueue<>(1);
    private final Thread thread;

    public Acknowledgements(HivemindClient hivemind, TaskStateCache states, ThreadFactory threads) {
        this.hivemind = hivemind;
        this.states = states;
        this.thread = threads.newThread(this::run);
        thread.start();
    }

    /** Queues the acknowledgement of a final state that is in the task's status. Does not block. */
    public void add(String taskUid, long seq) {
        waiting.merge(taskUid, seq, Math::max);
        wake.offer(true);
    }

    private void run() {
        try {
            while (true) {
                wake.take();
                if (!tell()) {
                    Thread.sleep(200);
                    wake.offer(true);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean tell() {
        while (!waiting.isEmpty()) {
            var acks = waiting.entrySet()
                    .stream()
                    .limit(LARGEST)
                    .map(entry -> new AckTasks.Ack(entry.getKey(), entry.getValue()))
                    .toList();
            try {
                hivemind.ask(CommandTrigger.TASK_STATUS_WRITTEN, new AckTasks(List.copyOf(acks)), TraceContext.root());
            } catch (SwarmException e) {
                LOG.atDebug().addKeyValue("tasks", acks.size()).setCause(e).log("not acknowledged yet");
                return false;
            }
            acks.forEach(ack -> {
                waiting.remove(ack.taskUid(), ack.seq());
                states.acknowledged(ack.taskUid(), ack.seq());
            });
        }
        return true;
    }

    /** Stops the sender; the next mesh operator acknowledges the rest. */
    @Override
    public void close() {
        thread.interrupt();
    }
}
