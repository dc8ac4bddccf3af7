package io.claudeflow.swarm.forges.adapter;

import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.contract.Clone;
import io.claudeflow.swarm.forges.contract.TestServer;
import io.claudeflow.swarm.kit.outbound.Outbound;
import java.nio.file.Path;
import java.time.Duration;

/** A server that the adapters and the git program reach over HTTP. */
interface HttpTestServer extends TestServer {
    @Override
    default Forge.Factory forges(Path scratch) {
        return new HttpForges(Outbound.DIRECT, scratch, Duration.ZERO);
    }

    @Override
    default Clone cloneOf(String url, Path folder) {
        return new GitClone(folder, url, token("maintainer"));
    }

    /** Dismisses the last review, or takes it back where the server knows no dismissal. */
    void dismissLastReview(String repository, long number);

    /** Adds a rule for all branches that lets writers push, but not by force. */
    void ruleForAllBranches(String repository, boolean demandsSignatures);
}
