package io.claudeflow.swarm.memory;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.metrics.FamilyTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class MemoryMetricsTest {
    @Test
    void theDocumentationHasTheTableOfItsMetrics() throws IOException {
        var table = FamilyTable.markdown(MemoryMetrics.FAMILIES);
        assertTrue(Files.readString(Path.of("../docs/operating/observability.md")).contains(table),
                () -> "docs/operating/observability.md is to have this table:\n" + table);
    }
}
