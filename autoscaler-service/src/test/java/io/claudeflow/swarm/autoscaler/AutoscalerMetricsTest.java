package io.claudeflow.swarm.autoscaler;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.metrics.FamilyTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class AutoscalerMetricsTest {
    @Test
    void theDocumentationHasTheirTable() throws IOException {
        var table = FamilyTable.markdown(AutoscalerMetrics.FAMILIES);

        assertTrue(Files.readString(Path.of("../docs/operating/observability.md")).contains(table), table);
    }
}
