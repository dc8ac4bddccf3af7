package io.claudeflow.swarm.agent.executor.shell;

import java.io.IOException;

/** The task's set-up has failed. */
final class SetupFailedException extends IOException {
    private static final long serialVersionUID = 1;

    private final int exitCode;
    private final boolean lacksNetwork;

    /** @param lacksNetwork whether the set-up ran without the network, and seems to need it */
    SetupFailedException(String message, int exitCode, boolean lacksNetwork) {
        super(message);
        this.lacksNetwork = lacksNetwork;
        this.exitCode = exitCode;
    }

    boolean lacksNetwork() {
        return lacksNetwork;
    }

    int exitCode() {
        return exitCode;
    }
}
