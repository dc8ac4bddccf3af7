package io.claudeflow.swarm.api.v1alpha1.task;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The label of the tasks that {@code swarm fix} and {@code swarm extract} create, and of their follow-ups. */
public final class JobLabel {
    public static final String NAME = "swarm.claudeflow.io/job";
    public static final String FIX = "fix";
    public static final String EXTRACT = "extract";
    /** The {@code ttlSecondsAfterFinished} of a new job. This default begins only when the job's patch or table is {@link #COLLECTED}. */
    public static final Duration LIFETIME = Duration.ofDays(30);
    /** The annotation with the time (RFC 3339) at which the job's patch or table was last applied, written or downloaded. */
    public static final String COLLECTED = "swarm.claudeflow.io/collected";
    /** The label that all tasks of a table of several parts share. */
    public static final String TABLE = "swarm.claudeflow.io/table";
    /** The annotation on a table's first task. It begins with the number of rows that are to check after the corrections, and a blank. */
    public static final String TO_CHECK = "swarm.claudeflow.io/to-check";

    private JobLabel() {}

    /**
     * {@link #FIX} or {@link #EXTRACT}; empty for a task that is no job. The jobs of release 0.5.0 lack the label, so it recognises them by the
     * beginning of their generated name: {@code swarm task submit} gives a prompt another one. Absent fields are empty.
     */
    public static Optional<String> of(Map<String, String> labels, String generateName, boolean prompt, String reuse) {
        return Optional.ofNullable(labels.get(NAME)).or(() -> switch (prompt ? generateName : "") {
            case "fix-" -> Optional.of(FIX);
            case "extract-", "sample-" -> Optional.of(EXTRACT).filter(kind -> reuse.matches("extract-[0-9a-f]{16}"));
            default -> Optional.empty();
        });
    }

    /** Says why a task whose uploads are gone cannot run again, and what to do. The argument is the result of {@link #of}. */
    public static String inputsGone(Optional<String> job) {
        return job
                .map(kind -> "its inputs were deleted to make room for newer ones, and its results are unchanged; run the same swarm "
                        + kind + " command again"
                        + (kind.equals(EXTRACT) ? ", which pays only for the items without a kept answer" : ""))
                .orElse("the swarm no longer has the files that were uploaded for it; submit it again with its files");
    }
}
