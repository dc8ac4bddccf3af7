package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What people do in the containers of a local swarm, as in those of a real cluster. */
class ContainersIT {
    private static final String POD = "minimal-coder-0";
    private static LocalSwarm swarm;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        var cluster = Files.writeString(folder.resolve("minimal.yaml"),
                """
                        apiVersion: swarm.claudeflow.io/v1alpha1
                        kind: SwarmCluster
                        metadata: {name: minimal}
                        spec: {topology: mesh, hiveMind: {replicas: 1}, replicas: 1, autoscaling: {enabled: false, topologyRatios: {coder: 100}}}
                        """);
        swarm = new LocalSwarm(new Place("embedded", "thread"), folder.resolve("data")).up(cluster.toString());
    }

    @AfterAll
    static void stop() {
        swarm.close();
    }

    @Test
    void aCommandHasTheContainersSurroundings() {
        var said = swarm.kubectlWithInput("some input", "exec", "-i", POD, "--", "sh", "-c",
                "echo $SWARM_CLUSTER; cat; echo wrong >&2; exit 3");
        assertEquals("minimal\nsome input", said.out());
        assertTrue(said.err().contains("wrong") && said.err().contains("exit code 3"), said::toString);
        assertEquals(3, said.exit());
    }

    @Test
    void aCommandFindsServicesByTheirNames() {
        var found = swarm.kubectl("exec", POD, "--", "getent", "hosts", "minimal-hivemind").ok();
        assertTrue(found.out().startsWith("127."), found::toString);
    }

    @Test
    void aSlowReaderGetsItAll() {
        var read = swarm.bash("kubectl exec " + POD + " -- head -c 40000000 /dev/zero | (sleep 12; wc -c)").ok();
        assertEquals("40000000", read.out().strip());
    }

    @Test
    void filesAreCopied(@TempDir Path folder) throws Exception {
        var file = Files.write(folder.resolve("sent"), new byte[300_000]);
        swarm.kubectl("cp", file.toString(), POD + ":workspace/received").ok();
        swarm.kubectl("cp", POD + ":workspace/received", folder.resolve("back").toString()).ok();
        assertEquals(-1, Files.mismatch(file, folder.resolve("back")));
    }

    @Test
    void aPortIsForwarded() {
        var metrics = swarm.bash("""
                set -m
                kubectl port-forward -n swarm-system svc/swarm-operator 28080:8080 > /dev/null 2>&1 &
                trap 'kill -- -$!' EXIT
                curl -sS --retry 9 --retry-connrefused http://localhost:28080/metrics
                curl -sS http://localhost:28080/healthz
                """).ok();
        assertTrue(metrics.out().contains("swarm_"), metrics::toString);
    }

    @Test
    void aRolloutIsFollowed() {
        swarm.kubectl("rollout", "restart", "deployment/minimal-operator").ok();
        swarm.kubectl("rollout", "status", "deployment/minimal-operator", "--timeout=2m").ok();
    }
}
