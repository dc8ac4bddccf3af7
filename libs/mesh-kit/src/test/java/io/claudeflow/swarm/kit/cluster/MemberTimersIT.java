package io.claudeflow.swarm.kit.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.executionservice.impl.ExecutionServiceImpl;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Fails when a new release of Hazelcast has changed the internals that {@link MemberTimers} uses. */
class MemberTimersIT {
    private static HazelcastInstance member;
    private static NodeEngineImpl engine;

    @BeforeAll
    static void start() {
        var config = MemberSettings.at("timers", "127.48.1.1", ClusterConfig.MEMBER_PORT, Duration.ofMinutes(1));
        member = Hazelcast.newHazelcastInstance(config);
        engine = ((HazelcastInstanceProxy) member).getOriginal().node.getNodeEngine();
        MemberTimers.slowDown(member);
    }

    @AfterAll
    static void stop() {
        member.getLifecycleService().terminate();
    }

    @Test
    void thePollingOfFuturesAndTheSamplingOfMetricsEnd() throws Exception {
        var execution = ((ExecutionServiceImpl) engine.getExecutionService()).getScheduledExecutorService();
        var metrics = (ScheduledThreadPoolExecutor) MemberTimers.field(engine.getMetricsRegistry(), "scheduler");

        assertEquals(List.of(), timers(execution, "DelegateDecorator{runnable=CompletableFutureTask"));
        await("no sampling of metrics").until(() -> metrics.getQueue().isEmpty());
    }

    /** Reads the queue on the scheduler's only thread, so that no task is missing because it runs. */
    private static List<String> timers(ScheduledThreadPoolExecutor scheduler, String name) throws Exception {
        return scheduler.submit(() -> scheduler.getQueue()
                .stream()
                .map(Object::toString)
                .filter(task -> task.contains(name))
                .toList()).get();
    }
}
