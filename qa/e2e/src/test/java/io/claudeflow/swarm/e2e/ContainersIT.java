package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What people do in the containers of a local swarm, as in those of a real cluster. */
@OnSharedSwarm
class ContainersIT {
    private final LocalSwarm swarm;
    private final String pod;

    ContainersIT(LocalSwarm swarm) {
        this.swarm = swarm;
        swarm.kubectl("wait", "--for=condition=Ready", "swarmagents", "--all", "--timeout=2m").ok();
        pod = MeshPods.of(swarm, "component=agent").pods().getFirst().name();
    }

    @Test
    void aCommandHasTheContainersSurroundings() {
        var said = swarm.kubectlWithInput("some input", "exec", "-i", pod, "--", "sh", "-c",
                "echo $SWARM_CLUSTER; cat; echo wrong >&2; exit 3");
        assertEquals(SharedSwarm.CLUSTER + "\nsome input", said.out());
        assertTrue(said.err().contains("wrong") && said.err().contains("exit code 3"), said::toString);
        assertEquals(3, said.exit());
    }

    @Test
    void aCommandFindsServicesByTheirNames() {
        var found = swarm.kubectl("exec", pod, "--", "getent", "hosts", SharedSwarm.CLUSTER + "-hivemind").ok();
        assertTrue(found.out().startsWith("127."), found::toString);
    }

    @Test
    @Tag("thorough")
    void aSlowReaderGetsItAll() {
        var read = swarm.bash("kubectl exec " + pod + " -- head -c 40000000 /dev/zero | (sleep 12; wc -c)").ok();
        assertEquals("40000000", read.out().strip());
    }

    @Test
    void filesAreCopied(@TempDir Path folder) throws Exception {
        var file = Files.write(folder.resolve("sent"), new byte[300_000]);
        swarm.kubectl("cp", file.toString(), pod + ":workspace/received").ok();
        swarm.kubectl("cp", pod + ":workspace/received", folder.resolve("back").toString()).ok();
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
        var operator = "deployment/" + SharedSwarm.CLUSTER + "-operator";
        swarm.kubectl("rollout", "restart", operator).ok();
        swarm.kubectl("rollout", "status", operator, "--timeout=2m").ok();
    }
}
