package io.claudeflow.swarm.agent.artifact;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.agent.output.RunOutput;
import io.vertx.core.Promise;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ArchiveClientTest {
    @Test
    void aPeekAtASilentMemoryIsAMiss() {
        ArtifactStore silent = (_, _, _) -> Promise.<byte[]>promise().future();
        var client = new ArchiveClient(silent, () -> true, new RunOutput(_ -> {}));

        assertTrue(client.peek("/reading", Duration.ofMillis(1)).isEmpty());
    }
}
