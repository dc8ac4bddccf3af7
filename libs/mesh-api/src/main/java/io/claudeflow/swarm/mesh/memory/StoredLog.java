package io.claudeflow.swarm.mesh.memory;

import java.time.Instant;

/**
 * The output of one attempt of a step, as the memory has it.
 *
 * @param step as in the artifacts API
 * @param bytes of its text in UTF-8
 * @param updated when it was last written
 */
public record StoredLog(String step, int attempt, long bytes, Instant updated) {
    public static final String PATH = "/v1/logs";
    public static final int MAX_BYTES = MemoryVariables.MAX_VALUE_BYTES;

    /** The URL path to which an agent sends a log with PUT. */
    public static String path(String taskUid, String step, int attempt) {
        return PATH + "/" + taskUid + "/" + step + "/" + attempt;
    }

    /** {@code STEP/ATTEMPT}. */
    public String name() {
        return step + "/" + attempt;
    }
}
