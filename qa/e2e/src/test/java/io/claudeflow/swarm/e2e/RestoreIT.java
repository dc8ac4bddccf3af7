package io.claudeflow.swarm.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link RestoreScenario} with two data directories, the second with a real API server if there is one. */
@Tag("thorough")
class RestoreIT {
    @Test
    void aBackupBringsItsSwarmTasksToAnotherCluster(@TempDir Path folder) throws IOException {
        var scenario = new RestoreScenario();
        Path file;
        try (var old = new LocalSwarm(new Place("embedded", "thread"), folder.resolve("old")).up()) {
            var id = scenario.save(old::bash);
            file = backupVolume(old, RestoreScenario.OLD).resolve(id + ".zip");
        }
        try (var fresh = new LocalSwarm(Place.realest(), folder.resolve("new")).up()) {
            scenario.beginRestore(fresh::bash);
            Files.copy(file, backupVolume(fresh, RestoreScenario.NEW).resolve("saved.zip"));
            scenario.verify(fresh::bash);
            scenario.restoreInPlace(fresh::bash);
        }
    }

    private static Path backupVolume(LocalSwarm swarm, String name) {
        var claim = swarm.get("/api/v1/namespaces/" + name + "/persistentvolumeclaims/data-" + name + "-backup-0");
        return swarm.dataDirectory().resolve("volumes").resolve(claim.at("/spec/volumeName").asText());
    }
}
