package io.claudeflow.swarm.neural.port;

import java.io.IOException;
import java.io.InputStream;

/** Reads the files that the paths of models name. */
public interface ModelSource {
    /** The message of an exception says why, for users. */
    InputStream open(String path) throws IOException;
}
