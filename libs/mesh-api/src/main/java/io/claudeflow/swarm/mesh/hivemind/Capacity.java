package io.claudeflow.swarm.mesh.hivemind;

import io.claudeflow.swarm.kit.capacity.ByteUsage;

/**
 * How full one of a swarm's limited resources is.
 *
 * @param resource {@link #LEDGER}, {@link #VOLUME} or {@link #HEAP}
 * @param subject  how messages name it
 * @param remedy   what a user does to make room, as part of a sentence
 */
public record Capacity(String resource, String subject, ByteUsage usage, String remedy) {
    public static final String LEDGER = "ledger";
    public static final String VOLUME = "volume";
    public static final String HEAP = "heap";

    /** The usage and the remedy, as the end of a sentence. */
    public String describe() {
        return subject + " is at " + usage.describe() + "; " + remedy;
    }
}
