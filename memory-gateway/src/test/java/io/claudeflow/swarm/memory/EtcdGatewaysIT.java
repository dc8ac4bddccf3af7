package io.claudeflow.swarm.memory;

import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf(value = "io.claudeflow.swarm.memory.EtcdProcess#installed", disabledReason = "no etcd on the PATH or in KUBEBUILDER_ASSETS")
@Tag("kube")
@Tag("thorough")
class EtcdGatewaysIT extends TwoGatewaysContract {
    EtcdGatewaysIT() {
        super(MemoryBackend.ETCD);
    }

    @Override
    ServerProcess server(Path folder) {
        return EtcdProcess.start(folder, "--quota-backend-bytes=" + SIZE);
    }

}
