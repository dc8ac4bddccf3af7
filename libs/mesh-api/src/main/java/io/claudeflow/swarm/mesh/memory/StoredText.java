package io.claudeflow.swarm.mesh.memory;

/** What agents, gateways and the command agree on about the texts of items, from which corrections learn. */
public final class StoredText {
    /** An agent stores a text with a PUT to {@code PATH/UID/CONTENT}. */
    public static final String PATH = "/v1/texts";
    /** Its keys are the SHA-256 of the items' contents. Only people can read it. */
    public static final String NAMESPACE = "swarm.texts";
    public static final int MAX_BYTES = 32 << 10;

    private StoredText() {}
}
