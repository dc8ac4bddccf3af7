package io.claudeflow.swarm.operator.mesh.adapter.bus;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.BackupStatus;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.backup.BackupChannels;
import io.claudeflow.swarm.mesh.backup.BackupOrder;
import io.claudeflow.swarm.mesh.backup.BackupPart;
import io.claudeflow.swarm.mesh.backup.BackupReport;
import io.claudeflow.swarm.operator.mesh.ledger.DrainState;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.mesh.report.BackupView;
import io.claudeflow.swarm.operator.shared.retry.SyncLoop;
import io.claudeflow.swarm.operator.shared.spec.BackupSettings;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the backup pod what the SwarmCluster wants of it, and keeps its answer for the status. Any virtual thread. */
public final class BackupSync extends SyncLoop {
    private static final Logger LOG = LoggerFactory.getLogger(BackupSync.class);
    private static final Duration BUSY = Duration.ofMillis(500);
    private static final Duration IDLE = Duration.ofSeconds(5);
    /** The status stays as it is while the pod is silent for less than this, as during its restart. */
    private static final Duration SILENCE = Duration.ofSeconds(30);

    private final Bus bus;
    private final SwarmId swarm;
    private final boolean restores;
    private final Supplier<Optional<SwarmCluster>> cluster;
    private final DrainState drain;
    private final Runnable changed;
    private final InstantSource clock;
    private volatile @Nullable BackupView view;
    private volatile @Nullable BackupOrder sent;
    private @Nullable Runnable whenRestored;
    private Instant heard;

    /**
     * @param restores whether the swarm was founded from a backup
     * @param changed  called when {@link #view} has changed
     */
    public BackupSync(Bus bus, SwarmId swarm, boolean restores, Supplier<Optional<SwarmCluster>> cluster,
            DrainState drain, Runnable changed, InstantSource clock) {
        this.bus = bus;
        this.swarm = swarm;
        this.restores = restores;
        this.cluster = cluster;
        this.drain = drain;
        this.changed = changed;
        this.clock = clock;
        heard = clock.instant();
    }

    /**
     * The cache must be complete.
     *
     * @param then runs once, as soon as the status says that the swarm is restored; at once for any other swarm
     */
    public void start(ThreadFactory threads, Runnable then) {
        if (restores) {
            whenRestored = then;
        } else {
            then.run();
        }
        start(threads);
    }

    /** What the status should say; has a changed order sent. Does not block. */
    public BackupView view(SwarmCluster now) {
        if (!Objects.equals(order(now), sent)) {
            wake();
        }
        return Objects.requireNonNullElseGet(view, () -> BackupView.asWritten(now));
    }

    /** Null: the swarm has no backup pod. */
    private @Nullable BackupOrder order(SwarmCluster now) {
        var settings = BackupSettings.of(now);
        boolean restoring = restores && !BackupSettings.restored(now);
        if (!settings.enabled() && !restoring) {
            return null;
        }
        var parts = EnumSet.of(BackupPart.LEDGER);
        if (now.getSpec().memoryOrDefault() != null) {
            parts.add(BackupPart.MEMORY);
        }
        if (now.getSpec().servesNeural()) {
            parts.add(BackupPart.MODELS);
        }
        return new BackupOrder(swarm.clusterUid(), parts,
                restoring ? Objects.requireNonNullElse(settings.restoreFrom(), BackupOrder.NOTHING) : null,
                now.isMarkedForDeletion() ? null : settings.interval(), BackupView.created(now), settings.keep(),
                request(now), deletion(now));
    }

    private static @Nullable String deletion(SwarmCluster now) {
        var asked = now.getMetadata().getAnnotations().get(BackupStatus.DELETE_ANNOTATION);
        var written = BackupView.asWritten(now).status();
        return written != null && Objects.equals(asked, written.deletion()) ? null : asked;
    }

    /** Whether the swarm was founded from a backup, and its status does not say yet that it is restored. */
    public boolean restoring() {
        return restores && cluster.get().filter(BackupSettings::restored).isEmpty();
    }

    private @Nullable String request(SwarmCluster now) {
        var asked = now.isMarkedForDeletion()
                ? drain.over() ? BackupOrder.FINAL : null
                : now.getMetadata().getAnnotations().get(BackupStatus.ANNOTATION);
        var written = BackupView.asWritten(now).status();
        return written != null && Objects.equals(asked, written.request()) ? null : asked;
    }

    @Override
    protected Duration round() {
        var now = cluster.get().orElse(null);
        if (now == null) {
            return IDLE;
        }
        if (whenRestored != null && BackupSettings.restored(now)) {
            whenRestored.run();
            whenRestored = null;
        }
        var order = order(now);
        sent = order;
        var report = order == null ? null : ask(order);
        if (report != null || order == null) {
            heard = clock.instant();
        } else if (clock.instant().isBefore(heard.plus(SILENCE))) {
            return BUSY;
        }
        var next = BackupView.of(now, restores, report, clock.instant());
        if (!next.equals(view)) {
            view = next;
            changed.run();
        }
        boolean busy = order != null && report != null
                && (report.activity() != null || order.request() != null || order.deletion() != null
                        || order.restoreFrom() != null);
        return busy ? BUSY : IDLE;
    }

    private @Nullable BackupReport ask(BackupOrder order) {
        try {
            return bus.request(BackupChannels.POD, order, TraceContext.unsampled()).await();
        } catch (SwarmException e) {
            LOG.atDebug().setCause(e).log("the backup pod does not answer");
            return null;
        }
    }

    /** The time since the last complete backup; empty: the swarm makes none. Any thread. */
    public Optional<Duration> age() {
        return scheduled().map(now -> Duration.between(BackupView.lastSaved(now, BackupView.asWritten(now).status()),
                clock.instant()));
    }

    public Optional<Duration> interval() {
        return scheduled().map(now -> BackupSettings.of(now).interval());
    }

    private Optional<SwarmCluster> scheduled() {
        return (running() ? cluster.get() : Optional.<SwarmCluster>empty())
                .filter(now -> BackupSettings.of(now).enabled());
    }
}
