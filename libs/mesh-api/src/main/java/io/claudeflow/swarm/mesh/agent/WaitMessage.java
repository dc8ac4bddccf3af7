package io.claudeflow.swarm.mesh.agent;

/** The progress message of a step that waits for one of the swarm's services. The hive-mind shows it for the whole task while it lasts. */
public final class WaitMessage {
    private WaitMessage() {}

    /** @param service such as {@code shared memory} */
    public static String of(String service, String reason) {
        return "waits for the swarm's " + service + ": " + reason;
    }
}
