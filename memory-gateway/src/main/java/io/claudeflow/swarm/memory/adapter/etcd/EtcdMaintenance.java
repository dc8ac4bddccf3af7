package io.claudeflow.swarm.memory.adapter.etcd;

import io.claudeflow.swarm.memory.adapter.etcd.v3.AlarmMember;
import io.claudeflow.swarm.memory.adapter.etcd.v3.AlarmRequest;
import io.claudeflow.swarm.memory.adapter.etcd.v3.AlarmRequest.AlarmAction;
import io.claudeflow.swarm.memory.adapter.etcd.v3.AlarmResponse;
import io.claudeflow.swarm.memory.adapter.etcd.v3.AlarmType;
import io.claudeflow.swarm.memory.adapter.etcd.v3.CompactionRequest;
import io.claudeflow.swarm.memory.adapter.etcd.v3.Nothing;
import io.claudeflow.swarm.memory.adapter.etcd.v3.StatusResponse;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.grpc.common.GrpcStatus;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts and defragments etcd, so that it does not fill up with old data. etcd keeps every version until it is compacted, counts free
 * pages of its file as used until it is defragmented, and when it is full rejects writes until its alarm is disarmed. Every gateway runs
 * this; doing it twice at the same time does no harm. Used on one Vert.x context.
 */
final class EtcdMaintenance {
    private static final Logger LOG = LoggerFactory.getLogger(EtcdMaintenance.class);
    private static final Nothing NOTHING = Nothing.getDefaultInstance();
    private static final long PAUSE_MS = 1_000;
    private static final long STATUS_MS = 5_000;
    /** etcd rejects this compaction, because the revision is too old, but it commits after every physical one. */
    private static final CompactionRequest FORCE_COMMIT = CompactionRequest.newBuilder()
            .setRevision(-1)
            .setPhysical(true)
            .build();
    /** The first commit stores the latest writes, and the second frees pages. The third is a spare, because other clients can inflate a figure. */
    private static final int SAMPLES = 3;
    /** A defragmentation that frees little waits for so many times the duration of the last one. */
    private static final int REST_FACTOR = 10;

    private final Vertx vertx;
    private final EtcdCalls etcd;
    private final EtcdCalls patient;
    private final List<EtcdCalls> members;
    private volatile boolean answered;
    private boolean complained;
    private boolean stopped;
    /** Completes after the next run. */
    private Promise<Void> next = Promise.promise();
    /** The number of bytes in use after the last compaction. */
    private long kept;
    /** From this time on, in nanoseconds, a defragmentation that frees little is allowed. */
    private long restedAt = System.nanoTime();

    /**
     * @param patient a client with a long timeout; closed with this
     * @param members a client for each member; closed with this
     */
    EtcdMaintenance(Vertx vertx, EtcdCalls etcd, EtcdCalls patient, List<EtcdCalls> members) {
        this.vertx = vertx;
        this.etcd = etcd;
        this.patient = patient;
        this.members = members;
    }

    /** Runs now, and again a second after each run. */
    void start() {
        if (stopped) {
            return;
        }
        var waited = next;
        next = Promise.promise();
        status().compose(this::tidy).onComplete(done -> {
            if (done.failed() && !complained && !stopped) {
                LOG.atWarn()
                        .addKeyValue("cause", String.valueOf(done.cause().getMessage()))
                        .log("etcd cannot be looked after, trying again");
            }
            complained = done.failed();
            answered = done.succeeded();
            waited.complete();
            vertx.setTimer(PAUSE_MS, _ -> start());
        });
    }

    Future<Void> stop() {
        stopped = true;
        return Future.join(Stream.concat(Stream.of(patient), members.stream()).map(EtcdCalls::close).toList())
                .mapEmpty();
    }

    /** Completes after the next run has freed what it can; never after {@link #stop}. */
    Future<Void> tidied() {
        return next.future();
    }

    /** Whether etcd has answered the last run. Any thread. */
    boolean answered() {
        return answered;
    }

    Future<StatusResponse> status() {
        return etcd.call(EtcdMethods.STATUS, NOTHING);
    }

    /** A status whose bytes in use include all acknowledged writes, and no freed pages. It waits for a running compaction. */
    Future<StatusResponse> exactStatus() {
        return exactStatus(patient, SAMPLES).onSuccess(exact -> kept = Math.min(kept, exact.getDbSizeInUse()));
    }

    /**
     * etcd updates its sizes only when it commits to its file, which it does every 100 ms. They then still count the pages that this commit
     * has replaced, which after a compaction can be half of the file. So this forces several commits, and takes the lowest figure.
     */
    private static Future<StatusResponse> exactStatus(EtcdCalls member, int samples) {
        var sample = member.call(EtcdMethods.COMPACT, FORCE_COMMIT)
                .transform(done -> done.succeeded() || EtcdCalls.refused(done.cause(), GrpcStatus.OUT_OF_RANGE)
                        ? member.call(EtcdMethods.STATUS, NOTHING)
                        : Future.failedFuture(done.cause()));
        return samples == 1
                ? sample
                : sample.compose(first -> exactStatus(member, samples - 1)
                        .map(later -> later.getDbSizeInUse() <= first.getDbSizeInUse() ? later : first));
    }

    private Future<?> tidy(StatusResponse status) {
        boolean full = status.getErrorsList().stream().anyMatch(error -> error.contains(AlarmType.NOSPACE.name()));
        if (!full && status.getDbSizeInUse() <= kept + kept / 4) {
            return Future.succeededFuture();
        }
        return compact(status).compose(_ -> defragment(full)).compose(_ -> full ? disarm() : Future.succeededFuture());
    }

    /** Removes the versions that were outdated at the time of that status. */
    Future<Void> compact(StatusResponse status) {
        var compaction = CompactionRequest.newBuilder()
                .setRevision(status.getHeader().getRevision())
                .setPhysical(true)
                .build();
        // Rejected when there is nothing to compact, or another gateway was faster.
        return patient.call(EtcdMethods.COMPACT, compaction)
                .transform(_ -> status())
                .onSuccess(compacted -> kept = compacted.getDbSizeInUse())
                .mapEmpty();
    }

    /** Defragments one member after the other, so that the others can answer meanwhile. A member that does not answer is skipped. */
    private Future<Void> defragment(boolean full) {
        boolean rested = System.nanoTime() - restedAt >= 0;
        Future<Void> done = Future.succeededFuture();
        for (var member : members) {
            done = done.transform(_ -> (full ? exactStatus(member, SAMPLES) : member.call(EtcdMethods.STATUS, NOTHING))
                    .timeout(STATUS_MS, TimeUnit.MILLISECONDS)
                    .compose(status -> defragment(member, status, full, rested)));
        }
        return done.otherwiseEmpty();
    }

    /**
     * A member answers no requests while it is defragmented, so this is done only if it frees enough: half of its file when that is larger
     * than half of its quota, or a tenth when etcd is full. A fiftieth is enough for a full etcd once {@link #restedAt} has passed.
     */
    private Future<Void> defragment(EtcdCalls member, StatusResponse status, boolean full, boolean rested) {
        long size = status.getDbSize();
        long free = size - status.getDbSizeInUse();
        boolean worthIt = full
                ? free * (rested ? 50 : 10) > size
                : free * 2 > size && size * 2 > status.getDbSizeQuota();
        if (!worthIt) {
            return Future.succeededFuture();
        }
        long began = System.nanoTime();
        return member.call(EtcdMethods.DEFRAGMENT, NOTHING).andThen(_ -> {
            long now = System.nanoTime();
            restedAt = now + REST_FACTOR * (now - began);
        }).mapEmpty();
    }

    /** Disarms the alarm even when nothing was freed, because the quota may have been raised; otherwise the next write arms it again. */
    private Future<?> disarm() {
        return alarm(AlarmRequest.newBuilder().setAction(AlarmAction.GET))
                .compose(armed -> Future.all(armed.getAlarmsList().stream().map(this::disarm).toList()));
    }

    private Future<?> disarm(AlarmMember armed) {
        return alarm(AlarmRequest.newBuilder()
                .setAction(AlarmAction.DEACTIVATE)
                .setMemberID(armed.getMemberID())
                .setAlarm(AlarmType.NOSPACE));
    }

    private Future<AlarmResponse> alarm(AlarmRequest.Builder request) {
        return etcd.call(EtcdMethods.ALARM, request.build());
    }
}
