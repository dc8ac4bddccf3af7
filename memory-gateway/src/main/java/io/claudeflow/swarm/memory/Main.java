package io.claudeflow.swarm.memory;

import io.claudeflow.swarm.kit.app.ServiceRunner;
import io.claudeflow.swarm.kit.config.Environment;

/** Runs a memory gateway as a process. */
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        System.exit(ServiceRunner.run(MemoryGatewayVerticle.orSupervisor(Environment.of(System.getenv()))));
    }
}
