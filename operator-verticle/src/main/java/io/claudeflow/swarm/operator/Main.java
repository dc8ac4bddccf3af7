package io.claudeflow.swarm.operator;

import io.claudeflow.swarm.kit.app.ServiceRunner;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.operator.shared.identity.OperatorVariables;

/** Starts an operator or a backup pod as a process; {@link OperatorVariables#ROLE} selects which. */
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        System.exit(ServiceRunner.run(BackupVerticle.orOperator(Environment.of(System.getenv()))));
    }
}
