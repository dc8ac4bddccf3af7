package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The package runs the README's example outside the checkout, from a read-only folder with a space in its path, with only Java. */
class PackageIT {
    @Test
    void itRunsASwarmAndATask(@TempDir Path folder) {
        var archive = Path.of(System.getProperty("package.file"));
        assumeTrue(!Boolean.getBoolean("assembly.skipAssembly") && System.getProperty("quick") == null,
                "this build makes no package");
        var script = """
                mkdir 'my programs' home
                tar -xzf "$1" -C 'my programs' --strip-components 1
                chmod -R a-w 'my programs'
                touch unpacked
                export HOME=$PWD/home XDG_CACHE_HOME= XDG_STATE_HOME= KUBECONFIG= SWARM_AOT=off
                cd 'my programs'
                trap './swarm down; chmod -R u+w .' EXIT
                ./swarm version
                ./swarm up --detach -f examples/hivemind-cluster.yaml
                ./swarm task submit --wait -- bash -c 'swarm-agent progress 50 half && head -n 1 README.md'
                XDG_CACHE_HOME=/dev/null ./swarm get swarmclusters
                test -x deploy/deploy-hivemind-operator.sh
                ls k8s/helm/swarm-operator/crds/ docs/images
                # Root could write here in spite of the permissions.
                echo "changed: [$(find . -newer ../unpacked)]"
                """;
        var printed = new Command(List.of("bash", "-ec", script, "bash", archive.toString()),
                Map.of("JAVA_HOME", System.getProperty("java.home"), "NO_COLOR", "1"), folder)
                .run(Duration.ofMinutes(4), "")
                .ok()
                .out();
        for (var expected : List.of("# Swarm Operator\n", "research-swarm ", "swarmclusters.yaml", "changed: []")) {
            assertTrue(printed.contains(expected), () -> expected + " is missing in\n" + printed);
        }
    }
}
