package io.claudeflow.swarm.hivemind.leader.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.llm.CallQuote;
import io.claudeflow.swarm.mesh.llm.SwarmBudget;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CallQueueTest {
    private final CallQueue queue = new CallQueue();
    private final Map<Integer, Long> admitted = new LinkedHashMap<>();
    private final Queue<Runnable> again = new ArrayDeque<>();
    private long now;

    /** Asks until the call is admitted, as the gateway does. */
    private void call(int id, int priority, @Nullable Integer perMinute, Duration hold) {
        var call = new HivemindCommand.AdmitModelCall(id, new StepKey("t", "", 1), "a", "p",
                new SwarmBudget(null, null, perMinute), Instant.ofEpochMilli(id), hold, 0, 0,
                new CallQuote("m", null, null));
        var _ = queue.ask(call, priority, false, _ -> true, now).onSuccess(go -> {
            if (go) {
                admitted.put(id, now);
            } else {
                again.add(() -> call(id, priority, perMinute, hold));
            }
        });
    }

    private void runUntil(long end) {
        for (; now < end; now += 50) {
            while (!again.isEmpty()) {
                again.remove().run();
            }
            queue.tick(now);
        }
    }

    @Test
    void noMinuteHasMoreCallsThanAllowedAndHigherPrioritiesGoFirst() {
        IntStream.range(0, 150).forEach(id -> call(id, id % 2 * 50, 50, Duration.ZERO));
        runUntil(200_000);
        var times = admitted.values().stream().sorted().toList();
        assertEquals(150, times.size());
        IntStream.range(50, 150).forEach(at -> assertTrue(times.get(at) - times.get(at - 50) >= 60_000));
        IntStream.range(50, 150)
                .forEach(id -> assertEquals(id % 2 == 1, admitted.getOrDefault(id, 0L) < 100_000, "call " + id));
    }

    @Test
    void theNextCallOfAnItemGoesBeforeTheFirstCallsOfItsTaskButNotBeforeAnOlderTask() {
        var started = new ArrayList<Integer>();
        var full = new AtomicBoolean(true);
        for (int id = 0; id < 4; id++) {
            int own = id;
            var call = new HivemindCommand.AdmitModelCall(id, new StepKey(id == 0 ? "older" : "t", "sub/each/" + id, 1),
                    "a", "p", new SwarmBudget(null, null, null), Instant.ofEpochMilli(id), Duration.ZERO, 0, 0,
                    new CallQuote("m", null, null));
            var _ = queue.ask(call, 0, id == 3, _ -> !full.get() && started.add(own), now);
        }
        full.set(false);
        queue.admit(now);
        assertEquals(List.of(0, 3, 1, 2), started);
    }

    @Test
    void aRefusalOfTheProviderHoldsAllCallsBackAndReleasesThemByPriority() {
        call(1, 10, null, Duration.ofSeconds(5));
        call(2, 90, null, Duration.ZERO);
        call(3, 50, null, Duration.ZERO);
        runUntil(5_000);
        assertEquals(Map.of(), admitted);
        runUntil(6_000);
        assertEquals(List.of(2, 3, 1), List.copyOf(admitted.keySet()));
    }

    @Test
    void aCallerThatHasLeftUsesNoRequest() {
        call(1, 50, 1, Duration.ZERO);
        call(2, 90, 1, Duration.ZERO);
        queue.tick(500);
        again.clear();
        call(3, 10, 1, Duration.ZERO);
        runUntil(66_000);
        assertEquals(List.of(1, 3), List.copyOf(admitted.keySet()));
    }

    @Test
    void aCallerThatHasMissedItsAdmissionIsCountedOnce() {
        call(1, 50, 2, Duration.ZERO);
        runUntil(1_250);
        call(1, 50, 2, Duration.ZERO);
        call(2, 50, 2, Duration.ZERO);
        assertEquals(Map.of(1, 1_250L, 2, 1_250L), admitted);
    }

    @Test
    void theCallsOfAnEarlierLeaderCount() {
        queue.admittedEarlier(-10_000, 1);
        queue.admittedEarlier(-40_000, 1);
        IntStream.range(0, 3).forEach(id -> call(id, 50, 3, Duration.ZERO));
        runUntil(60_000);
        assertEquals(Map.of(0, 0L, 1, 21_000L, 2, 51_000L), admitted);
    }

    @Test
    void onlyTheFirstCallsMayArriveSecondsLate() {
        IntStream.range(0, 3).forEach(id -> call(id, 50, 1, Duration.ZERO));
        runUntil(130_000);
        assertEquals(Map.of(0, 0L, 1, 65_000L, 2, 126_000L), admitted);
    }
}
