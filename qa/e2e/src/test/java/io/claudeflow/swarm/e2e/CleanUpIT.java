package io.claudeflow.swarm.e2e;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The {@link CleanUpScenario} on a local swarm. */
@OnSharedSwarm
@Tag("thorough")
class CleanUpIT {
    @Test
    void jobsOutliveTheirInputs(LocalSwarm swarm, @TempDir Path folder) throws IOException {
        try (var provider = new ScriptedProvider()) {
            new CleanUpScenario(provider, swarm::bash, folder).run();
        }
    }
}
