package io.claudeflow.swarm.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskReserveTest {
    @Test
    void theReserveGoesOnAFullDiskAndReturnsOnlyWithAmpleRoom(@TempDir Path data) {
        var reserves = Stream.of(1_000L, 10L, 1L, 17L, 100L).map(freeMiB -> {
            DiskReserve.adjust(data, freeMiB << 20);
            return data.resolve("reserve").toFile().length() >> 20;
        }).toList();

        assertEquals(List.of(16L, 16L, 0L, 0L, 16L), reserves);
    }
}
