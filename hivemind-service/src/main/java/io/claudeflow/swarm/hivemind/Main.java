package io.claudeflow.swarm.hivemind;

import io.claudeflow.swarm.kit.app.ServiceRunner;
import io.claudeflow.swarm.kit.config.Environment;

/** Runs a hive-mind replica as a process. */
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        System.exit(ServiceRunner.run(new HivemindVerticle(Environment.of(System.getenv()))));
    }
}
