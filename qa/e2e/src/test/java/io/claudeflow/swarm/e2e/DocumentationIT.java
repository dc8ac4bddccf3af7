package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every YAML block of the user documentation applies, and gets a status that tells the truth. RealClusterIT does the same on a real cluster. */
class DocumentationIT {
    @Test
    @Tag("kube")
    void everyBlockAppliesToKubernetes(@TempDir Path folder) {
        assumeTrue(Place.realBinaries().isPresent(), "KUBEBUILDER_ASSETS names no folder with kube-apiserver");
        apply(Place.realest(), folder);
    }

    /** The embedded API has no admission policies, so all pods of all blocks run. */
    @Test
    @Tag("thorough")
    void everyBlockAppliesToTheEmbeddedApi(@TempDir Path folder) {
        apply(new Place("embedded", "thread"), folder);
    }

    private static void apply(Place place, Path folder) {
        try (var swarm = new LocalSwarm(place, folder.resolve("data")).up()) {
            DocumentationBlocks.apply(swarm::bash, place.apiServer().equals("kube-apiserver"));
        }
    }
}
