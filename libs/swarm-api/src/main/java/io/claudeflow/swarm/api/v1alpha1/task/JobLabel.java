package io.claudeflow.swarm.api.v1alpha1.task;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The label of the tasks that {@code swarm fix} and {@code swarm extract} create, and of their follow-ups. */
public final class JobLabel {
    public static final String NAME = "swarm.claudeflow.io/job";
    public static final String FIX = "fix";
    public static final String EXTRACT = "extract";
    /** The {@code ttlSecondsAfterFinished} of a new job. */
    public static final Duration LIFETIME = Duration.ofDays(30);

    private JobLabel() {}

    /** {@link #FIX} or {@link #EXTRACT}; empty for a task that is no job. It also recognises the jobs of release 0.5.0, which lack the label. */
    public static Optional<String> of(Map<String, String> labels, Map<String, String> annotations) {
        return Optional.ofNullable(labels.get(NAME))
                .or(() -> labels.containsKey("swarm.claudeflow.io/extract") ? Optional.of(EXTRACT) : Optional.empty())
                .or(() -> annotations.containsKey("swarm.claudeflow.io/folder") ? Optional.of(FIX) : Optional.empty());
    }
}
