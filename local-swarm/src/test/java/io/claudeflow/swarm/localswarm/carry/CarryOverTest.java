package io.claudeflow.swarm.localswarm.carry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.kube.KubeObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Later releases must not carry over a second time what the user has removed since, so the golden file is never changed. */
class CarryOverTest {
    @Test
    void theStoredAnnotationsSayWhatIsDone() throws IOException {
        var cluster = new KubeObject(
                Json.read(Files.readAllBytes(Path.of("src/test/resources/golden/carried-cluster-1.json"))));

        assertTrue(CarryOver.hasModels(cluster));
        assertTrue(CarryOver.hasEntries(cluster));
        assertEquals(Instant.parse("2027-01-05T13:00:00Z"), CarryOver.hasCorrectionsUntil(cluster));
    }
}
