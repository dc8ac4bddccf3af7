package io.claudeflow.swarm.kit.cluster;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.executionservice.impl.ExecutionServiceImpl;
import com.hazelcast.spi.impl.operationservice.CallsPerMember;
import com.hazelcast.spi.impl.operationservice.LiveOperationsTracker;
import com.hazelcast.spi.impl.operationservice.impl.InvocationMonitor;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops or slows down three timers of Hazelcast 5.5 that no setting controls. Together they take more than half of the processor time of an idle
 * member. Each timer is replaced on the thread of its own scheduler, because a task is not in the scheduler's queue while it runs.
 */
final class MemberTimers {
    private static final Logger LOG = LoggerFactory.getLogger(MemberTimers.class);
    private static final String FUTURE_POLLING = "CompletableFutureTask";
    private static final String OPERATION_HEARTBEATS = "BroadcastOperationControlTask";
    private static final long FUTURE_POLLING_MILLIS = 30_000;

    private MemberTimers() {}

    /** Call it once for a member that has started. */
    static void slowDown(HazelcastInstance member) {
        var engine = ((HazelcastInstanceProxy) member).getOriginal().node.getNodeEngine();
        try {
            slowFuturePolling((ExecutionServiceImpl) engine.getExecutionService());
            stopMetrics(engine);
            skipEmptyOperationHeartbeats(engine);
        } catch (ReflectiveOperationException e) {
            LOG.atWarn()
                    .setCause(e)
                    .log("this Hazelcast has other timers, so an idle member needs more processor time");
        }
    }

    /** Hazelcast polls the futures of map loaders, Jet and its Management Center ten times a second. The mesh uses none of them. */
    private static void slowFuturePolling(ExecutionServiceImpl execution) throws ReflectiveOperationException {
        replace(execution.getScheduledExecutorService(), FUTURE_POLLING,
                (Runnable) field(execution, "completableFutureTask"), FUTURE_POLLING_MILLIS);
    }

    /**
     * Even with metrics disabled, Hazelcast samples the collector and wakes every network thread each second. The scheduler has to stay open,
     * because a member that merges into another mesh uses it again.
     */
    private static void stopMetrics(NodeEngineImpl engine) throws ReflectiveOperationException {
        var scheduler = (ScheduledThreadPoolExecutor) field(engine.getMetricsRegistry(), "scheduler");
        scheduler.execute(() -> List.copyOf(scheduler.getQueue()).forEach(task -> ((Future<?>) task).cancel(false)));
    }

    /**
     * Four times in each call timeout, a member tells every other member which of their operations it is still running. An empty list extends no
     * deadline, so the lists are sent only while an operation runs. They also carry the cancellations of operations, but the mesh cancels none.
     */
    private static void skipEmptyOperationHeartbeats(NodeEngineImpl engine) throws ReflectiveOperationException {
        var monitor = engine.getOperationService().getInvocationMonitor();
        long period = monitor.getHeartbeatBroadcastPeriodMillis();
        var type = Class.forName(InvocationMonitor.class.getName() + "$" + OPERATION_HEARTBEATS);
        var constructor = type.getDeclaredConstructor(InvocationMonitor.class, long.class);
        constructor.setAccessible(true);
        // The task warns if it runs much later than its creation, or than a period after its last run. So it runs at once, with an endless period.
        var broadcast = (Runnable) constructor.newInstance(monitor, Long.MAX_VALUE / 2);
        broadcast.run();
        replace((ScheduledThreadPoolExecutor) field(monitor, "scheduler"), OPERATION_HEARTBEATS, () -> {
            if (runsOperations(engine)) {
                broadcast.run();
            }
        }, period);
    }

    private static boolean runsOperations(NodeEngineImpl engine) {
        var calls = new CallsPerMember(engine.getThisAddress());
        try {
            engine.getServices(LiveOperationsTracker.class).forEach(tracker -> tracker.populate(calls));
        } catch (RuntimeException e) {
            // An exception would end the timer.
            LOG.atWarn().setCause(e).log("the running operations of this member cannot be listed");
            return true;
        }
        return !calls.addresses().isEmpty();
    }

    /** The JDK's tasks show the task that they wrap only in their text. */
    private static void replace(ScheduledThreadPoolExecutor scheduler, String name, Runnable successor, long millis) {
        scheduler.execute(() -> {
            for (var task : List.copyOf(scheduler.getQueue())) {
                if (task.toString().contains(name) && ((Future<?>) task).cancel(false)) {
                    var _ = scheduler.scheduleAtFixedRate(successor, 0, millis, MILLISECONDS);
                }
            }
        });
    }

    static Object field(Object owner, String name) throws ReflectiveOperationException {
        var field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
