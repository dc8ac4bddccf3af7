package io.claudeflow.swarm.operator.shared.spec;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.BackupSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.HiveMindSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.NeuralSpec;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a SwarmCluster's spec says about backups, with the defaults.
 *
 * @param path        null: they stay on the volume
 * @param restoreFrom null: none is named
 */
public record BackupSettings(boolean enabled, Duration interval, int keep, Quantity size, @Nullable String path,
        NeuralSpec.StorageSpec storage, @Nullable String restoreFrom) {
    /** An id counts whole seconds, and the backups of a shorter interval would follow each other without a pause. */
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(10);
    private static final Duration MAX_INTERVAL = Duration.ofDays(3_650);

    public static BackupSettings of(SwarmCluster cluster) {
        var hiveMind = Objects.requireNonNullElse(cluster.getSpec().hiveMind(),
                new HiveMindSpec(null, null, null, null, null, null, null, null, null, null));
        var backup = Objects.requireNonNullElse(hiveMind.backup(), new BackupSpec(null, null, null, null));
        var interval = Durations.parse(Objects.requireNonNullElse(hiveMind.backupInterval(), "1h"));
        return new BackupSettings(hiveMind.on() && Boolean.TRUE.equals(hiveMind.backupEnabled()),
                Duration.ofSeconds(
                        Math.clamp(interval.toSeconds(), MIN_INTERVAL.toSeconds(), MAX_INTERVAL.toSeconds())),
                Objects.requireNonNullElse(backup.keep(), 6),
                Objects.requireNonNullElse(backup.size(), new Quantity("10Gi")), backup.path(),
                Objects.requireNonNullElse(backup.storage(), new NeuralSpec.StorageSpec(null, null, null)),
                hiveMind.restoreFrom());
    }

    /** Whether the status says that the restore has ended. That condition is the only record of it. */
    public static boolean restored(SwarmCluster cluster) {
        return cluster.getStatus() != null
                && Conditions.holds(cluster.getStatus().conditions(), ConditionCatalog.RESTORED);
    }
}
