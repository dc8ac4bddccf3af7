package io.claudeflow.swarm.mesh.memory;

/** What agents and gateways agree on about the recognised texts of pictures, which are kept beside the results of items. */
public final class StoredRecognition {
    /** An agent reads and writes a recognition at {@code PATH/UID/KEY}. The key is a SHA-256 that only the picture's bytes give. */
    public static final String PATH = "/v1/recognitions";

    private StoredRecognition() {}
}
