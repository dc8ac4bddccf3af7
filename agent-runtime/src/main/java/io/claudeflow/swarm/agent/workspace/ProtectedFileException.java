package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.kit.text.SecretMask;
import java.io.IOException;

/** A step has changed a file that its task protects, or has written a mask in the place of a secret. It is not retried. */
public final class ProtectedFileException extends IOException {
    private static final long serialVersionUID = 1;

    private ProtectedFileException(String reason) {
        super("its patch is rejected, because " + reason);
    }

    static ProtectedFileException of(String path) {
        return new ProtectedFileException("it changes " + path + ", which the task protects");
    }

    static ProtectedFileException ofMask(String path) {
        return new ProtectedFileException("it writes " + SecretMask.STARS + " into " + path
                + ", and these stars only stand for a secret that is hidden; keep the lines with secrets as they are,"
                + " move such a file with a command, and give an example another placeholder");
    }
}
