package io.claudeflow.swarm.operator.cluster.status;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.MeshStatus;
import io.claudeflow.swarm.mesh.backup.BackupOrder;
import io.claudeflow.swarm.mesh.backup.BackupPart;
import io.claudeflow.swarm.operator.cluster.resources.ObservedResources;
import io.claudeflow.swarm.operator.cluster.resources.RaftBootstrap;
import io.claudeflow.swarm.operator.shared.spec.BackupSettings;
import io.claudeflow.swarm.spec.ClusterDefaults;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Progress of a SwarmCluster's deletion. Computed from the objects alone, so that an operator restart changes nothing. */
public sealed interface DrainProgress {
    /** How long a deletion waits for the final backup, beyond {@code spec.drainTimeout}. */
    Duration FINAL_BACKUP = Duration.ofMinutes(5);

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
        if (mesh == null) {
            return new Over("it never ran");
        }
        boolean drained = mesh.drain() == MeshStatus.Drain.DRAINED;
        if (!drained && (gone(observed.hivemind()) || gone(observed.operator()))) {
            return new Over("nobody is left to drain it");
        }
        var left = Duration.between(now, ClusterDefaults.drainDeadline(cluster));
        if (!drained && left.isPositive()) {
            return new Wait(left);
        }
        if (awaitsBackup(cluster, observed)) {
            var longer = left.plus(FINAL_BACKUP);
            return longer.isPositive() ? new Wait(longer) : new Over("its final backup was not made in time");
        }
        return new Over(drained ? "drained" : "spec.drainTimeout is over");
    }

    /**
     * The parts that a swarm with backups has not saved in a final one. A swarm that never ran, or was never restored, has nothing to save,
     * and a deletion in the foreground asks for everything to go at once.
     */
    public static Set<BackupPart> unsaved(SwarmCluster cluster, ObservedResources observed) {
        var status = cluster.getStatus();
        if (status == null || status.mesh() == null || !BackupSettings.of(cluster).enabled()
                || RaftBootstrap.restoring(cluster, observed) || cluster.hasFinalizer("foregroundDeletion")) {
            return Set.of();
        }
        var backups = status.backups();
        if (backups != null && BackupOrder.FINAL.equals(backups.request())) {
            return Set.of();
        }
        var lacking = backups == null ? null : backups.unsaved();
        return Stream.of(BackupPart.values())
                .filter(part -> lacking == null || lacking.contains(part.word()))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** A backup pod that has never answered, for example for lack of a volume, is not waited for. */
    private static boolean awaitsBackup(SwarmCluster cluster, ObservedResources observed) {
        var backups = cluster.getStatus().backups();
        return backups != null && !unsaved(cluster, observed).isEmpty() && !gone(observed.backup())
                && !gone(observed.operator());
    }

    private static boolean gone(@Nullable HasMetadata object) {
        return object == null || object.isMarkedForDeletion();
    }
}
