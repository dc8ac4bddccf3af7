package io.claudeflow.swarm.hivemind;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.kit.metrics.Metrics;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EndedTaskMetricsTest {
    private Instant now = Instant.EPOCH;
    private final EndedTaskMetrics metrics = new EndedTaskMetrics(() -> now);

    @Test
    void aNewNameIsZeroAtFirstAndGoesWhenItIsQuiet() {
        metrics.ended("plan", TaskPhase.FAILED, "ExitCode");
        assertEquals(Map.of(List.of("plan"), 0.0, List.of("other"), 4.0), metrics.failuresByName(5));
        now = now.plus(EndedTaskMetrics.DELAY);
        assertEquals(Map.of(List.of("plan"), 1.0, List.of("other"), 4.0), metrics.failuresByName(5));
        now = now.plus(EndedTaskMetrics.KEPT);
        assertEquals(Map.of(List.of("other"), 4.0), metrics.failuresByName(5));
    }

    @Test
    void namesBeyondTheLimitCountAsOther() {
        IntStream.range(0, 1_500).forEach(n -> metrics.ended("task-" + n, TaskPhase.FAILED, "ExitCode"));
        var byName = metrics.failuresByName(1_500);
        assertEquals(Metrics.MAX_LABEL_VALUES, byName.size());
        assertEquals(501.0, byName.get(List.of("other")));
    }

    @Test
    void aFailureIsTheScriptsOrTheSwarms() {
        var lost = List.of("failed", "AgentLost", "swarm");
        assertEquals(0.0, metrics.byOutcome().get(lost));
        metrics.ended("a", TaskPhase.FAILED, "AgentLost");
        metrics.ended("b", TaskPhase.FAILED, "OOMKilled");
        assertEquals(1.0, metrics.byOutcome().get(lost));
        assertEquals(1.0, metrics.byOutcome().get(List.of("failed", "OOMKilled", "script")));
    }
}
