package io.claudeflow.swarm.local.kubelet;

import io.claudeflow.swarm.kit.names.HostsFileResolverProvider;
import io.claudeflow.swarm.local.LocalClusterConfig.ApiServerKind;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ResourceLock(HostsFileResolverProvider.PROPERTY)
class EmbeddedThreadIT implements PodContract, WorkloadContract, JobPodContract {
    @TempDir
    static Path folder;

    private @Nullable TestCluster cluster;

    @BeforeAll
    void start() {
        cluster = new TestCluster(folder, ApiServerKind.EMBEDDED, Isolation.THREAD);
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Override
    public TestCluster cluster() {
        return Objects.requireNonNull(cluster);
    }
}
