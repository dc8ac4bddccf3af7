package io.claudeflow.swarm.e2e;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The {@link LargeTableScenario} on a local swarm. */
@OnSharedSwarm
@Tag("thorough")
class LargeTableIT {
    @Test
    void aTableIsLargerThanTheFolder(LocalSwarm swarm, @TempDir Path folder) throws IOException {
        try (var provider = new ScriptedProvider()) {
            new LargeTableScenario(provider, swarm::bash, folder).run();
        }
    }
}
