package io.claudeflow.swarm.local.api;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("kube")
@Tag("thorough")
class RealClientIT extends ClientContract {
    @Override
    ContractServer server(Path folder) {
        return ContractServer.real(folder);
    }
}
