package io.claudeflow.swarm.operator.mesh.memory;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmMemory;
import io.claudeflow.swarm.mesh.memory.MemoryReply.Kept;
import io.claudeflow.swarm.operator.Golden;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Golden tests for a SwarmMemory: its entry in the memory, if any, and its status. */
class MemoryStatusTest {
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05.678Z");

    @TestFactory
    Stream<DynamicTest> said() {
        return Golden.cases("memory", in -> {
            var memory = Golden.one(in, SwarmMemory.class);
            var cluster = Golden.one(in, SwarmCluster.class);
            return switch (MemoryPlan.of(memory, cluster, NOW)) {
                case MemoryPlan.Keep(var entry) ->
                    List.of(entry, MemoryStatus.kept(memory, cluster, entry, new Kept(12, 80, 7, 5), NOW));
                case MemoryPlan.Leave(var ready) -> List.of(MemoryStatus.missing(memory, cluster, ready, NOW));
            };
        });
    }
}
