package io.claudeflow.swarm.local.api;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class EmbeddedKubectlIT extends KubectlContract {
    @Override
    ContractServer server(Path folder) {
        return ContractServer.embedded(folder);
    }

    @Test
    void namesWhatItDoesNotServe() {
        refuses("the embedded API does not serve v1/resourcequotas: use a real Kubernetes", "create", "quota", "q",
                "--hard=pods=1");
        refuses("the server doesn't have a resource type \"daemonsets\"", "get", "daemonsets");
    }
}
