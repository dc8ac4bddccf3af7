package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.spi.ToolProvider;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data directories of local swarms as commit 7bfbc09 left them, without the certificates, which would expire. */
@Tag("thorough")
class StoredSwarmIT {
    /** Of two SwarmClusters one keeps its memory in one Redis, the other one in two that Sentinels watch. */
    @Test
    void anOlderReleasesSwarmGoesOnWithAllThatItKept(@TempDir Path folder) throws URISyntaxException {
        try (var swarm = start("swarm.zip", folder)) {
            Awaitility.await("the pods of this release")
                    .atMost(Duration.ofMinutes(3))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> swarm
                            .bash("""
                                    kubectl get statefulset pair-memory -o 'jsonpath={.status.updatedReplicas} {.status.readyReplicas}'
                                    """)
                            .out()
                            .equals("2 2"));
            assertEquals("42", swarm.bash("kubectl get swarmtask answer -o 'jsonpath={.status.result}'").out());
            assertEquals("value 1;value 20;{\"n\": 1};value 1;value 20;many hands;", swarm.bash("""
                    get() { swarm memory get --cluster "$1" "team/$2"; printf ';'; }
                    for key in n1 n20 tagged; do get alone $key; done
                    for key in n1 n20 motto; do get pair $key; done
                    """).ok().out().replace("\n", ""));
        }
    }

    /** Written by etcd 3.6: an entry that was overwritten, a compressed one, and one that was deleted. */
    @Test
    void anOlderReleasesEtcdKeepsItsEntries(@TempDir Path folder) throws URISyntaxException {
        assumeTrue(Place.realBinaries().isPresent(), "KUBEBUILDER_ASSETS names no folder with etcd");
        try (var swarm = start("swarm-etcd.zip", folder)) {
            Awaitility.await("an entry")
                    .atMost(Duration.ofMinutes(3))
                    .until(() -> swarm.bash("swarm memory get team/n1").out().strip(), "value 2"::equals);
            assertEquals("many hands ".repeat(400).strip(),
                    swarm.bash("swarm memory get team/long").ok().out().strip());
            assertEquals("KEY long n1",
                    swarm.bash("echo $(swarm memory list team | cut -d ' ' -f 1)").ok().out().strip());
        }
    }

    private static LocalSwarm start(String golden, Path folder) throws URISyntaxException {
        var archive = Path
                .of(Objects.requireNonNull(StoredSwarmIT.class.getResource("/golden/" + golden), golden).toURI());
        var data = folder.resolve("data");
        assertEquals(0, ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, "--extract", "--file", archive.toString(), "--dir", data.toString()));
        return new LocalSwarm(new Place("embedded", "thread"), data).up();
    }
}
