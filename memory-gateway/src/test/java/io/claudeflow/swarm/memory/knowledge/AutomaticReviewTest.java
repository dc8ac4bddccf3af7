package io.claudeflow.swarm.memory.knowledge;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.memory.adapter.codec.FindingJson;
import io.claudeflow.swarm.memory.entry.Value;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AutomaticReviewTest {
    private static boolean isAutomatic(String reason, @Nullable Boolean automatic) {
        var finding = new Finding("text", null, null, "agent/a", null, null, List.of(),
                List.of(new Finding.Review("agent/b", Finding.Status.CONFIRMED, reason, Instant.EPOCH, automatic)),
                null);
        var codec = new FindingJson();
        return Objects.requireNonNull(codec.read(codec.write(finding))).confirmedAutomatically();
    }

    @Test
    void theStoredFormatIsRead() throws IOException {
        try (var golden = Objects.requireNonNull(getClass().getResourceAsStream("/golden/finding-1-automatic.json"))) {
            var finding = new FindingJson().read(new Value("application/json", golden.readAllBytes()));

            assertTrue(Objects.requireNonNull(finding).confirmedAutomatically());
        }
    }

    @Test
    void onlyAReviewOfAnOlderReleaseIsJudgedByItsReason() {
        assertTrue(isAutomatic("any words", true));
        assertFalse(isAutomatic("found the same", false));
        assertTrue(isAutomatic("found the same", null));
        assertFalse(isAutomatic("any words", null));
    }
}
