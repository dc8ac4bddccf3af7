package io.claudeflow.swarm.api.v1alpha1.task;

import java.time.Duration;
import java.util.Map;

/** The annotations of a job that was suspended because its command was interrupted. They tell that suspension from any other. */
public final class Interruption {
    /** The {@code metadata.generation} that the suspension has given the task. Any later change of the spec outdates it. */
    public static final String GENERATION = "swarm.claudeflow.io/interrupted";
    /** The time of the suspension, as in RFC 3339. */
    public static final String TIME = "swarm.claudeflow.io/interrupted-at";
    /** A job that nobody resumes is cancelled after this time, for which the shared memory keeps its conversations. */
    public static final Duration LIFETIME = Duration.ofDays(7);

    private Interruption() {}

    /** Whether the last change of the task's spec was such a suspension. */
    public static boolean holds(Map<String, String> annotations, long generation) {
        return Long.toString(generation).equals(annotations.get(GENERATION));
    }
}
