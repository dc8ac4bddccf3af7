package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.RealCluster.bash;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@link MemoryLoad} with real pods. */
@EnabledIfEnvironmentVariable(named = RealCluster.KUBECONFIG, matches = ".+", disabledReason = "SWARM_TEST_CLUSTER names no kubeconfig of a real cluster (CONTRIBUTING.md)")
@Isolated("changes the cluster's one operator")
class RealMemoryIT {
    private static final String INSTALL = "./deploy/deploy-hivemind-operator.sh";

    static Stream<List<MemoryUnderTest>> memories() {
        return MemoryUnderTest.chosen("redis-3-disk");
    }

    @AfterEach
    void remove() {
        bash(INSTALL + " --uninstall --purge");
    }

    @ParameterizedTest
    @MethodSource("memories")
    void entriesOutliveDisruptions(List<MemoryUnderTest> memories) {
        bash(INSTALL).ok();
        try (var load = new MemoryLoad(RealCluster::bash, memories)) {
            load.installWithWrongImagesFirst();
            load.write();
            load.disrupt(System.getenv("SWARM_TEST_NAMELESS"));
            load.check();
        }
    }

    @ParameterizedTest
    @MethodSource("memories")
    @EnabledIfEnvironmentVariable(named = "SWARM_TEST_RELEASED", matches = ".+", disabledReason = "SWARM_TEST_RELEASED names no checkout of an older release (CONTRIBUTING.md)")
    void entriesOutliveAnUpgrade(List<MemoryUnderTest> memories) {
        bash("cd \"$SWARM_TEST_RELEASED\" && " + INSTALL).ok();
        try (var load = new MemoryLoad(RealCluster::bash, memories)) {
            load.install();
            load.write();
            load.run("upgrade", INSTALL + " >/dev/null && each upgrading");
            load.check();
        }
    }
}
