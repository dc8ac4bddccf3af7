package io.claudeflow.swarm.mesh.agent;

/** The progress message of a step that waits for one of the swarm's services. The hive-mind shows it for the whole task while it lasts. */
public final class WaitMessage {
    public static final String NEURAL_SERVICE = "neural service";
    /** The reason while a step has its answer, and the neural service has not read its pictures yet. */
    public static final String RECOGNIZES = "it reads the pictures";
    /** The reason while the neural service has no model yet with which it could read them. */
    public static final String FETCHES = "it fetches the model for text recognition, once";

    private WaitMessage() {}

    /** @param service such as {@code shared memory} */
    public static String of(String service, String reason) {
        return "waits for the swarm's " + service + ": " + reason;
    }
}
