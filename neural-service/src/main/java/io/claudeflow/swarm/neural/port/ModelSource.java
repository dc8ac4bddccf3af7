package io.claudeflow.swarm.neural.port;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/** Reads the files that the paths of models name. */
public interface ModelSource {
    /**
     * The message of an exception says why, for users.
     *
     * @throws FileNotFoundException if the file is missing or hidden from this caller
     */
    InputStream open(String path) throws IOException;

    /** The fields of a small file with a JSON object. Fails like {@link #open}. */
    Map<String, Object> json(String path) throws IOException;
}
