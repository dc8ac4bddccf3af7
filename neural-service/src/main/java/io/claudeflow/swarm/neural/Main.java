package io.claudeflow.swarm.neural;

import io.claudeflow.swarm.kit.app.ServiceRunner;
import io.claudeflow.swarm.kit.config.Environment;

/** Runs the neural service as a process. */
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        System.exit(ServiceRunner.run(NeuralVerticle.orDownload(Environment.of(System.getenv()))));
    }
}
