package io.claudeflow.swarm.operator;

import io.claudeflow.swarm.kit.app.ServiceRunner;
import io.claudeflow.swarm.kit.config.Environment;

/** Starts an operator as a process; {@link OperatorVariables#ROLE} selects which. */
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        System.exit(ServiceRunner.run(new OperatorVerticle(Environment.of(System.getenv()))));
    }
}
