package io.claudeflow.swarm.operator.cluster.status;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.MeshStatus;
import io.claudeflow.swarm.operator.cluster.resources.ObservedResources;
import io.claudeflow.swarm.operator.shared.spec.ClusterDefaults;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Progress of a SwarmCluster's deletion. Computed from the objects alone, so that an operator restart changes nothing. */
public sealed interface DrainProgress {
    /** Wait for an event, at most that long. */
    public record Wait(Duration longest) implements DrainProgress {}

    /**
     * Remove the finalizer.
     *
     * @param why reason, for the log
     */
    public record Over(String why) implements DrainProgress {}

    /** Computes the progress; {@code cluster} is being deleted. */
    public static DrainProgress of(SwarmCluster cluster, ObservedResources observed, Instant now) {
        var mesh = cluster.getStatus() == null ? null : cluster.getStatus().mesh();
        if (mesh != null && mesh.drain() == MeshStatus.Drain.DRAINED) {
            return new Over("drained");
        }
        if (mesh == null) {
            return new Over("it never ran");
        }
        if (gone(observed.hivemind()) || gone(observed.operator())) {
            return new Over("nobody is left to drain it");
        }
        var left = Duration.between(now, ClusterDefaults.drainDeadline(cluster));
        return left.isPositive() ? new Wait(left) : new Over("spec.drainTimeout is over");
    }

    private static boolean gone(@Nullable HasMetadata object) {
        return object == null || object.isMarkedForDeletion();
    }
}
