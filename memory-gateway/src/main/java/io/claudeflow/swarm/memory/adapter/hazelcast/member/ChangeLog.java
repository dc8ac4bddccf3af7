package io.claudeflow.swarm.memory.adapter.hazelcast.member;

import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.cluster.MembershipListener;
import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.map.listener.EntryAddedListener;
import com.hazelcast.map.listener.EntryExpiredListener;
import com.hazelcast.map.listener.EntryRemovedListener;
import com.hazelcast.map.listener.EntryUpdatedListener;
import com.hazelcast.ringbuffer.OverflowPolicy;
import com.hazelcast.ringbuffer.Ringbuffer;
import io.claudeflow.swarm.memory.adapter.hazelcast.grid.EntryHead;
import io.claudeflow.swarm.memory.adapter.hazelcast.grid.Grid;
import io.claudeflow.swarm.memory.adapter.hazelcast.grid.LoggedChange;
import io.claudeflow.swarm.memory.entry.Changed.Kind;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Writes the changes of entries that this member owns to the ring buffer, after they were made and in that order. Changes that are not
 * written when the member is lost are unknown, so the other members then write a gap. Called on Hazelcast's threads.
 */
final class ChangeLog
        implements
            EntryAddedListener<String, byte[]>,
            EntryUpdatedListener<String, byte[]>,
            EntryRemovedListener<String, byte[]>,
            EntryExpiredListener<String, byte[]>,
            MembershipListener {
    private static final int BATCH = 1_000;
    /** The maximum number of waiting changes; beyond it, they are replaced by a gap. */
    private static final int MAX_CHANGES = 10_000;
    private static final long PAUSE_MS = 100;

    private final Vertx vertx;
    private final HazelcastInstance member;
    private final Ringbuffer<LoggedChange> ring;
    /** Guarded by this, like the flag {@link #writing}. */
    private final Deque<LoggedChange> waiting = new ArrayDeque<>();
    private boolean writing;

    ChangeLog(Vertx vertx, HazelcastInstance member) {
        this.vertx = vertx;
        this.member = member;
        this.ring = Grid.changes(member);
    }

    void start() {
        IMap<String, byte[]> entries = member.getMap(Grid.ENTRIES);
        entries.addLocalEntryListener(this);
        member.getCluster().addMembershipListener(this);
    }

    @Override
    public void entryAdded(EntryEvent<String, byte[]> event) {
        log(Kind.WRITTEN, event.getKey(), event.getValue());
    }

    @Override
    public void entryUpdated(EntryEvent<String, byte[]> event) {
        log(Kind.WRITTEN, event.getKey(), event.getValue());
    }

    @Override
    public void entryRemoved(EntryEvent<String, byte[]> event) {
        log(Kind.DELETED, event.getKey(), event.getOldValue());
    }

    @Override
    public void entryExpired(EntryEvent<String, byte[]> event) {
        log(Kind.EXPIRED, event.getKey(), event.getOldValue());
    }

    @Override
    public void memberAdded(MembershipEvent event) {
        // The new member takes over entries, which changes none of them.
    }

    @Override
    public void memberRemoved(MembershipEvent event) {
        if (event.getMembers().iterator().next().localMember()) {
            log(LoggedChange.GAP);
        }
    }

    private void log(Kind kind, String key, byte[] entry) {
        log(new LoggedChange(kind, EntryHead.of(key, entry)));
    }

    private synchronized void log(LoggedChange change) {
        if (waiting.size() >= MAX_CHANGES) {
            waiting.clear();
            waiting.add(LoggedChange.GAP);
        }
        waiting.add(change);
        if (!writing) {
            writing = true;
            write();
        }
    }

    private synchronized void write() {
        var batch = new ArrayList<LoggedChange>();
        while (batch.size() < BATCH && !waiting.isEmpty()) {
            batch.add(waiting.remove());
        }
        writing = !batch.isEmpty();
        if (writing) {
            write(batch);
        }
    }

    private void write(List<LoggedChange> batch) {
        var _ = ring.addAllAsync(batch, OverflowPolicy.OVERWRITE).whenComplete((_, failure) -> {
            if (failure == null) {
                write();
            } else if (member.getLifecycleService().isRunning()) {
                vertx.setTimer(PAUSE_MS, _ -> write(batch));
            }
        });
    }
}
