package io.claudeflow.swarm.autoscaler;

import io.claudeflow.swarm.kit.app.ServiceRunner;
import io.claudeflow.swarm.kit.config.Environment;

/** Runs the autoscaler as a process. */
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        System.exit(ServiceRunner.run(new AutoscalerVerticle(Environment.of(System.getenv()))));
    }
}
