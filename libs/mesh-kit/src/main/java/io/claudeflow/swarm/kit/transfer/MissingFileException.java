package io.claudeflow.swarm.kit.transfer;

import java.io.FileNotFoundException;

/** The server says that there is no such file. A plain FileNotFoundException may also mean that the file is forbidden. */
public final class MissingFileException extends FileNotFoundException {
    private static final long serialVersionUID = 1L;

    MissingFileException(String message) {
        super(message);
    }
}
