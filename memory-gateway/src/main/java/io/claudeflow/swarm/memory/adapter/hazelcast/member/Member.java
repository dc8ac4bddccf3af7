package io.claudeflow.swarm.memory.adapter.hazelcast.member;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.claudeflow.swarm.kit.cluster.PromotionTimeout;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.adapter.hazelcast.grid.Grid;
import io.claudeflow.swarm.memory.adapter.hazelcast.grid.MemberStatus;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Hazelcast member that stores its share of the entries and backups of others. It joins the cluster without data, and stores entries once
 * it sees a majority. When it was cut off and the others have gone on without it, it drops its data and joins them again.
 *
 * <p>Hazelcast has no size limit for maps without eviction, so this class measures the memory in use every {@value #LOOK_MS} ms, and
 * rejects writes while there is too much. Runs on its own virtual threads.
 */
final class Member implements MemberStatus {
    private static final Logger LOG = LoggerFactory.getLogger(Member.class);
    private static final long LOOK_MS = 50;
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final Vertx vertx;
    private final MemberConfig config;
    private final Consumer<Throwable> lost;
    private final SplitBrainProbe others;
    private final Promise<Void> joined = Promise.promise();
    private final Promise<Void> ended = Promise.promise();
    private volatile @Nullable HazelcastInstance instance;
    /** Null while the member stores no entries. */
    private volatile @Nullable IMap<String, byte[]> entries;
    private final Thread meter = Thread.ofVirtual().name("memory-meter").unstarted(this::measure);
    private volatile boolean stopped;
    private volatile boolean full;
    private volatile boolean safe;

    /** @param lost called on any thread when the member cannot continue */
    Member(Vertx vertx, MemberConfig config, Consumer<Throwable> lost) {
        this.vertx = vertx;
        this.config = config;
        this.lost = lost;
        this.others = new SplitBrainProbe(config);
    }

    /** Joins the other members, or waits for them. Fails with Unavailable, for example when the port is in use. */
    Future<Void> start() {
        meter.start();
        Thread.ofVirtual().name("memory-member").start(this::run);
        return joined.future();
    }

    private void run() {
        try {
            while (!stopped) {
                attend(join());
            }
        } catch (InterruptedException | RuntimeException e) {
            var failure = new SwarmException(ErrorCode.UNAVAILABLE, "no member of the memory on " + config.host()
                    + ", port " + config.port() + ": " + e.getMessage(), e);
            if (!joined.tryFail(failure)) {
                lost.accept(failure);
            }
        } finally {
            ended.complete();
        }
    }

    private HazelcastInstance join() {
        entries = null;
        var member = Hazelcast.newHazelcastInstance(GridConfig.of(config, this));
        instance = member;
        PromotionTimeout.extend(member, Duration.ofMinutes(10));
        joined.tryComplete();
        return member;
    }

    /** Watches the member; returns when it has ended, or has left in favour of a better side. */
    private void attend(HazelcastInstance member) throws InterruptedException {
        while (member.getLifecycleService().isRunning()) {
            try {
                if (GridConfig.hasMajority(member)) {
                    safe = keep(member);
                } else if (waitsInVain(member)) {
                    leave(member);
                    return;
                }
            } catch (HazelcastException | IllegalStateException e) {
                // Members are joining or leaving; the next round reads the state again.
                safe = false;
                LOG.atDebug().setCause(e).log("the members of the memory do not agree yet");
            }
            Thread.sleep(PAUSE);
        }
    }

    /** Stores entries together with a majority that does; returns whether all backups are complete. */
    private boolean keep(HazelcastInstance member) {
        if (entries == null) {
            // Before the member owns any entry, so that no change is missed.
            new ChangeLog(vertx, member).start();
            entries = member.getMap(Grid.ENTRIES);
        }
        promote(member);
        if (!cutOff()) {
            VisibleMembers.advance(member);
        }
        // Checked last, because the calls above may have waited until this member was alone, and Hazelcast finds one member safe.
        return member.getPartitionService().isClusterSafe() && !cutOff()
                && !member.getCluster().getLocalMember().isLiteMember();
    }

    /**
     * Promotes this lite member to a data member, the oldest member first. Hazelcast does not count a master member that is promoted after
     * the others, and then makes too few backups.
     */
    private static void promote(HazelcastInstance member) {
        var oldest = member.getCluster().getMembers().iterator().next();
        boolean turn = oldest.localMember() || !oldest.isLiteMember();
        if (turn && member.getCluster().getLocalMember().isLiteMember()) {
            member.getCluster().promoteLocalLiteMember();
        }
    }

    /**
     * Whether the other members have gone on without this one. When all members are visible, none of them can have newer entries, so they
     * start together.
     */
    private boolean waitsInVain(HazelcastInstance member) {
        safe = false;
        var side = VisibleMembers.of(member);
        if (side.members() == config.members().size()) {
            promote(member);
            return false;
        }
        return others.better(side);
    }

    private void leave(HazelcastInstance member) {
        LOG.atWarn().log("this member was not with those who have the newest entries: it joins them anew");
        safe = false;
        entries = null;
        member.getLifecycleService().terminate();
    }

    /** Not on the event loop, which answers the probes: Hazelcast's statistics wait for each partition that lacks a backup. */
    private void measure() {
        while (!stopped) {
            try {
                look();
            } catch (RuntimeException e) {
                LOG.atDebug().setCause(e).log("the size of the entries cannot be read now");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MS));
        }
    }

    private void look() {
        full = usage().usedBytes() >= config.room();
    }

    @Override
    public MemoryReply.Usage usage() {
        var own = entries;
        if (own == null) {
            return new MemoryReply.Usage(0, config.room());
        }
        var held = own.getLocalMapStats();
        return new MemoryReply.Usage(held.getOwnedEntryMemoryCost() + held.getBackupEntryMemoryCost(), config.room());
    }

    @Override
    public boolean full() {
        return full;
    }

    /** Uses the current member list, because a lost member is removed from it before others take over its entries. */
    @Override
    public boolean cutOff() {
        var member = instance;
        return member == null || entries == null || VisibleMembers.copies(member) < config.majority();
    }

    /** Whether the member belongs to a majority in which every entry has all its backups. Any thread. */
    boolean safe() {
        return safe;
    }

    Future<Void> stop(Duration deadline) {
        stopped = true;
        meter.interrupt();
        var member = instance;
        if (member == null) {
            return Future.succeededFuture();
        }
        return vertx.executeBlocking(() -> {
            if (deadline.isZero()) {
                member.getLifecycleService().terminate();
            } else {
                member.shutdown();
            }
            return null;
        }).compose(_ -> ended.future());
    }
}
