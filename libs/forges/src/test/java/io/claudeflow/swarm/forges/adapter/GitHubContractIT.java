package io.claudeflow.swarm.forges.adapter;

import io.claudeflow.swarm.forges.contract.ForgeContract;
import io.claudeflow.swarm.forges.contract.TestServer;
import java.io.IOException;
import java.nio.file.Path;

/** Runs the contract with a mock of GitHub and the real git program. It is a class of its own so that every build can run it without the others. */
class GitHubContractIT extends ForgeContract implements ServerContract {
    @Override
    protected TestServer start(Path folder) throws IOException {
        return new MockGitHub(folder).start();
    }
}
