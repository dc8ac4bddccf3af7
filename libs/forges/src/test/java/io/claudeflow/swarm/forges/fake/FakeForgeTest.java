package io.claudeflow.swarm.forges.fake;

import io.claudeflow.swarm.forges.contract.ForgeContract;
import io.claudeflow.swarm.forges.contract.TestServer;
import java.nio.file.Path;

class FakeForgeTest extends ForgeContract {
    @Override
    protected TestServer start(Path folder) {
        return new FakeServer();
    }
}
