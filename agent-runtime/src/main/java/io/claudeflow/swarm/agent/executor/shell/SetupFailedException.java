package io.claudeflow.swarm.agent.executor.shell;

import java.io.IOException;

/** The task's set-up has failed. */
final class SetupFailedException extends IOException {
    private static final long serialVersionUID = 1;

    private final int exitCode;

    SetupFailedException(String message, int exitCode) {
        super(message);
        this.exitCode = exitCode;
    }

    int exitCode() {
        return exitCode;
    }
}
