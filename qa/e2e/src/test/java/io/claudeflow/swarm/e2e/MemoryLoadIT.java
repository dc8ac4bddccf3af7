package io.claudeflow.swarm.e2e;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@link MemoryLoad} in a local swarm. By default three copies are left to {@link RealMemoryIT}. */
@Tag("thorough")
@Order(1)
class MemoryLoadIT {
    private static final String DNS_OUTAGE = """
            hosts=$(dirname "$KUBECONFIG")/hosts; mv "$hosts" "$hosts.away"; sleep 30; [ -e "$hosts" ] || mv "$hosts.away" "$hosts"\
            """;

    static Stream<List<MemoryUnderTest>> memories() {
        return MemoryUnderTest.chosen("redis-2,hazelcast-2,redis-1-disk");
    }

    @ParameterizedTest
    @MethodSource("memories")
    void entriesOutliveDisruptions(List<MemoryUnderTest> memories, @TempDir Path folder) {
        try (var swarm = new LocalSwarm(new Place("embedded", "thread"), folder.resolve("data")).up();
                var load = new MemoryLoad(swarm::bash, memories)) {
            load.installWithWrongImagesFirst();
            load.write();
            load.disrupt(MemoryLoad.EVERYTHING ? DNS_OUTAGE : null);
            load.check();
        }
    }
}
