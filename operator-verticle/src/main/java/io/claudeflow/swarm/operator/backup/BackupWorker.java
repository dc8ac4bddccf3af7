package io.claudeflow.swarm.operator.backup;

import io.claudeflow.swarm.mesh.backup.BackupOrder;
import io.claudeflow.swarm.mesh.backup.BackupReport;
import io.claudeflow.swarm.operator.shared.identity.ClusterNames;
import io.claudeflow.swarm.operator.shared.retry.SyncLoop;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Does what the mesh operator's last order asks for, one thing at a time: a restore, a requested backup, or a scheduled one. */
public final class BackupWorker implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackupWorker.class);
    private static final Duration RETRY = Duration.ofSeconds(2);
    /** After a scheduled backup that failed or was incomplete, unless the interval is shorter. */
    private static final Duration AGAIN = Duration.ofMinutes(5);
    /** How often the store is listed, because people may add and delete files. */
    private static final Duration LOOK = Duration.ofMinutes(1);
    /** Outlasts an election, or the restart of a pod. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final int LISTED = 50;

    private final ClusterNames swarm;
    private final BackupStore store;
    private final Services services;
    private final InstantSource clock;
    private final SyncLoop loop = new SyncLoop(this::round);
    private volatile @Nullable BackupOrder order;
    private volatile @Nullable SequencedMap<BackupId, Long> stored;
    private volatile @Nullable String activity;
    private volatile @Nullable String problem;
    private volatile @Nullable String storeProblem;
    private volatile @Nullable String restored;
    private volatile BackupReport.@Nullable Answer answer;
    private @Nullable Instant repeatAt;

    public BackupWorker(ClusterNames swarm, BackupStore store, Services services, InstantSource clock) {
        this.swarm = swarm;
        this.store = store;
        this.services = services;
        this.clock = clock;
    }

    public void start(ThreadFactory threads) {
        loop.start(threads);
    }

    /** Does not block. */
    public BackupReport take(BackupOrder next) {
        if (!next.equals(order)) {
            order = next;
            loop.wake();
        }
        // Read first: the list and the problem are set before them, and so are never older.
        var answered = answer;
        var back = restored;
        var known = stored;
        return new BackupReport(known == null
                ? null
                : known.entrySet()
                        .stream()
                        .limit(LISTED)
                        .map(one -> new BackupReport.Backup(one.getKey().toString(), one.getKey().time(),
                                one.getValue()))
                        .toList(),
                activity, problem == null ? storeProblem : problem, back, answered);
    }

    private Duration round() {
        var now = order;
        list();
        try {
            return now == null ? LOOK : work(now);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return LOOK;
        } finally {
            activity = null;
        }
    }

    private void list() {
        try {
            stored = store.list();
            storeProblem = null;
        } catch (IOException | RuntimeException e) {
            storeProblem = "The backups cannot be listed: " + e.getMessage();
        }
    }

    private Duration work(BackupOrder now) throws InterruptedException {
        var from = now.restoreFrom();
        if (from != null) {
            return restored != null || restore(now, from) ? LOOK : RETRY;
        }
        var request = now.request();
        var answered = answer;
        if (request != null && (answered == null || !answered.request().equals(request))) {
            boolean last = request.equals(BackupOrder.FINAL);
            var id = backUp(now, last ? BackupId.Cause.FINAL : BackupId.Cause.REQUESTED);
            if (id != null || !last) {
                answer = new BackupReport.Answer(request, id);
            }
            return RETRY;
        }
        var interval = now.interval();
        return interval == null ? LOOK : schedule(now, interval);
    }

    private boolean restore(BackupOrder now, String from) {
        try {
            var result = new Restore(store, services, this::progress).run(now, from);
            LOG.atInfo().addKeyValue("result", result).log("restored");
            problem = null;
            restored = result;
            return true;
        } catch (IOException | RuntimeException e) {
            failed("The restore waits: " + e.getMessage());
            return false;
        }
    }

    private Duration schedule(BackupOrder now, Duration interval) throws InterruptedException {
        var known = stored;
        var last = (known == null ? Stream.<BackupId>empty() : known.keySet().stream())
                .filter(id -> id.scheduledBy(now.clusterUid()))
                .findFirst()
                .map(BackupId::time)
                .orElse(now.created());
        var left = Duration.between(clock.instant(), repeatAt == null ? last.plus(interval) : repeatAt);
        if (left.isPositive()) {
            return Collections.min(List.of(left.plusMillis(1), LOOK));
        }
        backUp(now, BackupId.Cause.SCHEDULED);
        repeatAt = problem == null ? null : clock.instant().plus(Collections.min(List.of(interval, AGAIN)));
        return RETRY;
    }

    /** Returns its id; null: it has failed. */
    private @Nullable String backUp(BackupOrder now, BackupId.Cause cause) throws InterruptedException {
        var id = BackupId.of(clock.instant(), cause, now.clusterUid());
        try {
            var gaps = new Backup(store, services, this::progress, PATIENCE).make(id, swarm, now.parts());
            LOG.atInfo().addKeyValue("id", id).addKeyValue("gaps", gaps).log("backup stored");
            problem = gaps.isEmpty() ? null : "The backup " + id + " is incomplete. " + String.join(" ", gaps);
        } catch (IOException | RuntimeException e) {
            failed("The last backup has failed: " + e.getMessage());
            return null;
        }
        prune(now);
        list();
        return id.toString();
    }

    /** Only after a success, so that failures never use up the good backups. */
    private void prune(BackupOrder now) {
        try {
            for (var id : BackupId.surplus(store.list().keySet(), now.clusterUid(), now.keep(), clock.instant())) {
                store.delete(id);
            }
        } catch (IOException | RuntimeException e) {
            failed("Old backups cannot be deleted: " + e.getMessage());
        }
    }

    private void progress(String what) {
        activity = what;
    }

    private void failed(String sentence) {
        if (!sentence.equals(problem)) {
            LOG.atWarn().addKeyValue("problem", sentence).log("a backup or restore has failed");
        }
        problem = sentence;
    }

    /** Blocks until the work has been interrupted. */
    @Override
    public void close() {
        loop.close();
    }
}
