package io.claudeflow.swarm.agent.workspace;

import java.io.IOException;

/** A step has changed a file that its task protects. It is not retried. */
public final class ProtectedFileException extends IOException {
    private static final long serialVersionUID = 1;

    ProtectedFileException(String path) {
        super("its patch is rejected, because it changes " + path + ", which the task protects");
    }
}
