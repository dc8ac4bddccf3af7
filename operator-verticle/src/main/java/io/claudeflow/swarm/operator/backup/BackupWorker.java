package io.claudeflow.swarm.operator.backup;

import io.claudeflow.swarm.mesh.backup.BackupOrder;
import io.claudeflow.swarm.mesh.backup.BackupPart;
import io.claudeflow.swarm.mesh.backup.BackupReport;
import io.claudeflow.swarm.operator.shared.retry.SyncLoop;
import io.claudeflow.swarm.spec.ClusterNames;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does what the mesh operator's last order asks for, one thing at a time: a deletion, a restore, a requested backup, or a scheduled one.
 * Its state belongs to its own thread, which shares it only as an immutable report.
 */
public final class BackupWorker extends SyncLoop {
    private static final Logger LOG = LoggerFactory.getLogger(BackupWorker.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
    /** After a scheduled backup that failed or was incomplete, unless the interval is shorter. */
    private static final Duration SCHEDULE_RETRY_DELAY = Duration.ofMinutes(5);
    /** How often the store is listed, because people may add and delete files. */
    private static final Duration LIST_INTERVAL = Duration.ofMinutes(1);
    /** Outlasts an election, or the restart of a pod. */
    private static final Duration PART_TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_LISTED = 50;

    private final ClusterNames swarm;
    private final BackupStore store;
    private final Services services;
    private final InstantSource clock;
    private final Duration partTimeout;
    private volatile @Nullable BackupOrder order;
    private volatile BackupReport report = new BackupReport(null, null, null, null, null, null, null);

    private @Nullable SequencedMap<BackupId, Long> stored;
    private @Nullable String problem;
    private @Nullable String storeProblem;
    private @Nullable String restored;
    private BackupReport.@Nullable Answer answer;
    private BackupReport.@Nullable Deletion deletion;
    private Backup.@Nullable Stored finalBackup;
    private @Nullable Instant repeatAt;

    public BackupWorker(ClusterNames swarm, BackupStore store, Services services, InstantSource clock) {
        this(swarm, store, services, clock, PART_TIMEOUT);
    }

    BackupWorker(ClusterNames swarm, BackupStore store, Services services, InstantSource clock, Duration partTimeout) {
        this.swarm = swarm;
        this.store = store;
        this.services = services;
        this.clock = clock;
        this.partTimeout = partTimeout;
    }

    /** Does not block. */
    public BackupReport take(BackupOrder next) {
        if (!next.equals(order)) {
            order = next;
            wake();
        }
        return report;
    }

    /** Returns the pause until the next round. */
    @Override
    protected Duration round() {
        var now = order;
        if (now == null) {
            return LIST_INTERVAL;
        }
        try {
            // Room is made first, because no backup succeeds on a full volume. One that has failed is then repeated at once.
            int before = ids().size();
            deleteRequested(now);
            listAndPrune(now);
            if (ids().size() < before) {
                repeatAt = null;
            }
            return work(now);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return LIST_INTERVAL;
        } finally {
            publish(null);
        }
    }

    private void deleteRequested(BackupOrder now) {
        var request = now.deletion();
        if (request == null || deletion != null && deletion.request().equals(request)) {
            return;
        }
        var ids = List.of(request.split("@", 2)[0].strip().split("\\s*,\\s*", -1));
        try {
            store.deleteAll(ids);
            LOG.atInfo().addKeyValue("ids", ids).log("backups deleted");
            deletion = new BackupReport.Deletion(request, null);
        } catch (IOException | RuntimeException e) {
            deletion = new BackupReport.Deletion(request, String.valueOf(e.getMessage()));
        }
    }

    /** The newest backups are never surplus, so failures do not use up the good ones. */
    private void listAndPrune(BackupOrder now) {
        try {
            var all = store.list();
            stored = all;
            for (var id : BackupId.surplus(all.keySet(), now.clusterUid(), now.keep(), clock.instant())) {
                store.delete(id);
                all.remove(id);
            }
            storeProblem = null;
        } catch (IOException | RuntimeException e) {
            storeProblem = "The backups cannot be listed or pruned: " + e.getMessage();
        }
    }

    private Duration work(BackupOrder now) throws InterruptedException {
        var from = now.restoreFrom();
        if (from != null) {
            return restored != null || restore(now, from) ? LIST_INTERVAL : RETRY_DELAY;
        }
        var request = now.request();
        if (request == null || answer != null && answer.request().equals(request)) {
            var interval = now.interval();
            return interval == null ? LIST_INTERVAL : schedule(now, interval);
        }
        if (request.equals(BackupOrder.FINAL)) {
            backUpFinally(now);
        } else {
            var made = backUp(now, BackupId.Cause.REQUESTED);
            answer = new BackupReport.Answer(request, made == null ? null : made.id().toString());
        }
        return RETRY_DELAY;
    }

    private boolean restore(BackupOrder now, String from) {
        try {
            restored = new Restore(store, services, this::publish).run(now, from);
            LOG.atInfo().addKeyValue("result", restored).log("restored");
            problem = null;
            return true;
        } catch (IOException | RuntimeException e) {
            failed("The restore is repeated until it succeeds, and .status.backups.activity shows its progress. Its last failure: "
                    + e.getMessage());
            return false;
        }
    }

    /** The answer lets the volumes go, so only a complete backup gives it. */
    private void backUpFinally(BackupOrder now) throws InterruptedException {
        var made = backUp(now, BackupId.Cause.FINAL);
        if (made != null) {
            finalBackup = made;
            if (made.id().complete()) {
                answer = new BackupReport.Answer(BackupOrder.FINAL, made.id().toString());
            }
        }
    }

    private Duration schedule(BackupOrder now, Duration interval) throws InterruptedException {
        var last = ids().stream()
                .filter(id -> id.scheduledBy(now.clusterUid()) && id.complete())
                .findFirst()
                .map(BackupId::time)
                .orElse(now.created());
        var left = Duration.between(clock.instant(), repeatAt == null ? last.plus(interval) : repeatAt);
        if (left.isPositive()) {
            return Collections.min(List.of(left.plusMillis(1), LIST_INTERVAL));
        }
        backUp(now, BackupId.Cause.SCHEDULED);
        repeatAt = problem == null && storeProblem == null
                ? null
                : clock.instant().plus(Collections.min(List.of(interval, SCHEDULE_RETRY_DELAY)));
        return RETRY_DELAY;
    }

    /** Returns null if it has failed. */
    private Backup.@Nullable Stored backUp(BackupOrder now, BackupId.Cause cause) throws InterruptedException {
        try {
            var made = new Backup(store, services, this::publish, partTimeout)
                    .make(BackupId.of(clock.instant(), cause, now.clusterUid()), swarm, now);
            LOG.atInfo().addKeyValue("id", made.id()).addKeyValue("gaps", made.gaps().values()).log("backup stored");
            problem = made.id().complete()
                    ? null
                    : "The backup " + made.id() + " lacks current data. " + String.join(" ", made.gaps().values());
            listAndPrune(now);
            return made;
        } catch (IOException | RuntimeException e) {
            boolean full = store.fullOfBackups(e);
            if (full && deleteOldestDaily(now)) {
                return backUp(now, cause);
            }
            var advice = full
                    ? ". Use swarm backup delete, lower spec.hiveMind.backup.keep, or raise spec.hiveMind.backup.size."
                    : "";
            failed("The last backup has failed: " + e.getMessage() + advice);
            return null;
        }
    }

    private boolean deleteOldestDaily(BackupOrder now) {
        try {
            var oldest = BackupId.oldestDaily(store.list().keySet(), now.clusterUid(), now.keep());
            if (oldest.isPresent()) {
                store.delete(oldest.get());
                LOG.atWarn()
                        .addKeyValue("id", oldest.get())
                        .log("a daily backup was deleted, because the volume is full");
            }
            return oldest.isPresent();
        } catch (IOException e) {
            storeProblem = "The backups cannot be pruned: " + e.getMessage();
            return false;
        }
    }

    /** The stored backups, the newest first. */
    private Set<BackupId> ids() {
        return stored == null ? Set.of() : stored.keySet();
    }

    private void publish(@Nullable String activity) {
        report = new BackupReport(stored == null ? null : listed(stored), activity,
                problem == null ? storeProblem : problem,
                restored, answer, deletion,
                finalBackup == null ? null : finalBackup.gaps().keySet().stream().map(BackupPart::word).toList());
    }

    /** The newest backups, and always the last complete one, because the age of the swarm's backups counts from it. */
    private static List<BackupReport.Backup> listed(SequencedMap<BackupId, Long> sizes) {
        return Stream.concat(sizes.entrySet().stream().limit(MAX_LISTED),
                sizes.entrySet().stream().filter(one -> one.getKey().complete()).limit(1))
                .distinct()
                .map(one -> new BackupReport.Backup(one.getKey().toString(), one.getKey().time(), one.getValue(),
                        !one.getKey().complete()))
                .toList();
    }

    private void failed(String sentence) {
        if (!sentence.equals(problem)) {
            LOG.atWarn().addKeyValue("problem", sentence).log("a backup or restore has failed");
        }
        problem = sentence;
    }
}
