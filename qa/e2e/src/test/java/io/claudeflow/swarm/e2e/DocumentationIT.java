package io.claudeflow.swarm.e2e;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every YAML block of the user documentation applies, and gets a status that tells the truth. RealClusterIT does the same on a real cluster. */
@Tag("kube")
class DocumentationIT {
    @Test
    void everyBlockApplies(@TempDir Path folder) {
        var place = Place.realest();
        try (var swarm = new LocalSwarm(place, folder.resolve("data")).up()) {
            DocumentationBlocks.apply(swarm::bash, place.apiServer().equals("kube-apiserver"));
        }
    }
}
