package io.claudeflow.swarm.localswarm.image.agent;

import io.claudeflow.swarm.kit.app.ServiceRunner;
import io.claudeflow.swarm.kit.config.Environment;

/** Runs a local agent as a separate process. */
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        var agent = LocalAgent.ofProcess(System.getenv());
        System.exit(ServiceRunner.run(agent.verticle(Environment.of(System.getenv()))));
    }
}
