package io.claudeflow.swarm.mesh.memory;

import io.claudeflow.swarm.kit.text.Sha256;

/** What agents and gateways agree on about readings: the whole text of a document, or the places of an answer's values in it. */
public final class StoredReading {
    /** An agent reads and writes a reading at {@code PATH/UID/KEY}. The key is a SHA-256 that only the document's bytes give. */
    public static final String PATH = "/v1/readings";

    private StoredReading() {}

    /**
     * Returns the URL path of a reading.
     *
     * @param owner the task for which an agent asks
     * @param identity a text that names all that the reading depends on
     */
    public static String path(String owner, String identity) {
        return PATH + "/" + owner + "/" + Sha256.hex(identity);
    }
}
