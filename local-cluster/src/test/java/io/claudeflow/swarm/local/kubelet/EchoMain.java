package io.claudeflow.swarm.local.kubelet;

import io.claudeflow.swarm.kit.app.ServiceRunner;
import io.claudeflow.swarm.kit.config.Environment;

/** Runs {@link EchoVerticle} as a process. */
public final class EchoMain {
    private EchoMain() {}

    public static void main(String[] arguments) {
        System.exit(ServiceRunner.run(new EchoVerticle(Environment.of(System.getenv()))));
    }
}
