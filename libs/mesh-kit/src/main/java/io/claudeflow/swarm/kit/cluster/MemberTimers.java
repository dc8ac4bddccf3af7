package io.claudeflow.swarm.kit.cluster;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.executionservice.impl.ExecutionServiceImpl;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops or slows down two timers of Hazelcast 5.5 that no setting controls. Together they take a third of the processor time of an idle
 * member. Neither has a part in detecting failures. Each is changed on the thread of its own scheduler, because a task is not in the scheduler's queue while it runs.
 */
final class MemberTimers {
    private static final Logger LOG = LoggerFactory.getLogger(MemberTimers.class);
    private static final String FUTURE_POLLING = "CompletableFutureTask";
    private static final long FUTURE_POLLING_MILLIS = 30_000;
    private static final long CANCEL_AGAIN_MILLIS = 100;

    private MemberTimers() {}

    /** Call it once for a member that has started. */
    static void slowDown(HazelcastInstance member) {
        var engine = ((HazelcastInstanceProxy) member).getOriginal().node.getNodeEngine();
        try {
            slowFuturePolling((ExecutionServiceImpl) engine.getExecutionService());
            stopMetrics(engine);
        } catch (ReflectiveOperationException e) {
            LOG.atWarn()
                    .setCause(e)
                    .log("this Hazelcast has other timers, so an idle member needs more processor time");
        }
    }

    /** Hazelcast polls the futures of map loaders, Jet and its Management Center ten times a second. The mesh uses none of them. */
    private static void slowFuturePolling(ExecutionServiceImpl execution) throws ReflectiveOperationException {
        var scheduler = execution.getScheduledExecutorService();
        var polling = (Runnable) field(execution, "completableFutureTask");
        scheduler.execute(() -> {
            for (var task : List.copyOf(scheduler.getQueue())) {
                // The JDK's tasks show the task that they wrap only in their text.
                if (task.toString().contains(FUTURE_POLLING) && ((Future<?>) task).cancel(false)) {
                    var _ = scheduler.scheduleAtFixedRate(polling, 0, FUTURE_POLLING_MILLIS, MILLISECONDS);
                }
            }
        });
    }

    /**
     * Even with metrics disabled, Hazelcast samples the collector and wakes every network thread each second. The scheduler has to stay open,
     * because a member that merges into another mesh uses it again.
     */
    private static void stopMetrics(NodeEngineImpl engine) throws ReflectiveOperationException {
        var scheduler = (ScheduledThreadPoolExecutor) field(engine.getMetricsRegistry(), "scheduler");
        scheduler.execute(() -> cancelAll(scheduler));
    }

    /** The scheduler has a second thread, and a task that runs there is not in the queue. */
    private static void cancelAll(ScheduledThreadPoolExecutor scheduler) {
        boolean othersRun = scheduler.getActiveCount() > 1;
        List.copyOf(scheduler.getQueue()).forEach(task -> ((Future<?>) task).cancel(false));
        if (othersRun || scheduler.getActiveCount() > 1) {
            var _ = scheduler.schedule(() -> cancelAll(scheduler), CANCEL_AGAIN_MILLIS, MILLISECONDS);
        }
    }

    static Object field(Object owner, String name) throws ReflectiveOperationException {
        var field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
