package io.claudeflow.swarm.gateway;

import io.claudeflow.swarm.kit.app.ServiceRunner;
import io.claudeflow.swarm.kit.config.Environment;

/** Runs the model gateway as a process. */
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        System.exit(ServiceRunner.run(new ModelGatewayVerticle(Environment.of(System.getenv()))));
    }
}
