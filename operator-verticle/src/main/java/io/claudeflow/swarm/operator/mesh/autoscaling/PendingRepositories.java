package io.claudeflow.swarm.operator.mesh.autoscaling;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Computes the metric {@code repositories_pending} from the status of a swarm's templates. One thread uses it. */
public final class PendingRepositories {
    static final String METRIC = "repositories_pending";

    private final String clusterUid;
    private final Supplier<List<SwarmTask>> tasks;
    private boolean wasPending;

    /** @param tasks lists those of the swarm's namespace */
    public PendingRepositories(String clusterUid, Supplier<List<SwarmTask>> tasks) {
        this.clusterUid = clusterUid;
        this.tasks = tasks;
    }

    /** The value by its name. Empty in a swarm without such templates, so that users can send their own values under that name. */
    public Map<String, Double> metrics(List<ScalingPolicy.Metric> wanted) {
        if (wanted.stream().noneMatch(metric -> metric.name().equals(METRIC) && metric.query().isEmpty())) {
            return Map.of();
        }
        var pending = tasks.get()
                .stream()
                .map(SwarmTask::getStatus)
                .filter(status -> status != null && clusterUid.equals(status.clusterUid()))
                .flatMap(status -> Stream.ofNullable(status.repositories()))
                .mapToInt(counts -> Objects.requireNonNullElse(counts.pending(), 0))
                .summaryStatistics();
        // The autoscaler would keep the last value of a deleted template for minutes, so a zero follows it.
        boolean known = pending.getCount() > 0 || wasPending;
        wasPending = pending.getSum() > 0;
        return known ? Map.of(METRIC, (double) pending.getSum()) : Map.of();
    }
}
