package io.claudeflow.swarm.operator.mesh.ledger;

import io.claudeflow.swarm.mesh.hivemind.Capacity;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.SwarmState;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Latest SwarmState and connected agents, as the leader published them. Ignores messages of an older epoch or term. Any thread. */
public final class LedgerStateCache {
    /** A leader that is silent for longer counts as lost. */
    public static final Duration SILENCE = Duration.ofSeconds(3);

    /** How long after its start the mesh operator waits for the first message before it takes silence for "nothing there". */
    private static final Duration LISTENING = Duration.ofSeconds(10);

    private final SwarmId swarm;
    private final LongSupplier nanoTime;
    private final LedgerEventRouter.Listener listener;
    private @Nullable SwarmState state;
    private Set<String> connected = Set.of();
    private Set<String> ofOtherRelease = Set.of();
    private int leader = -1;
    private long heardAt;
    private boolean fresh;
    private long followerHeardAt;
    private boolean cutOff;
    private final long begun;
    private boolean complete;

    public LedgerStateCache(SwarmId swarm, LongSupplier nanoTime, LedgerEventRouter.Listener listener) {
        this.swarm = swarm;
        this.nanoTime = nanoTime;
        this.listener = listener;
        this.begun = nanoTime.getAsLong();
        followerHeardAt = begun;
    }

    /** Takes a published SwarmState. */
    public void heard(SwarmState next) {
        LedgerEventRouter change;
        synchronized (this) {
            if (!accepted(next)) {
                return;
            }
            change = change(state, next, fresh);
            state = next;
            leader = next.leader();
            heardAt = nanoTime.getAsLong();
            fresh = true;
            cutOff = false;
        }
        if (change != null) {
            listener.heard(change);
        }
    }

    /** Takes the leader's answer to ReadPresence. */
    public void present(HivemindReply.Presence presence) {
        var next = presence.state();
        boolean changed;
        synchronized (this) {
            if (!accepted(next)) {
                return;
            }
            changed = !connected.equals(presence.connectedAgentUids())
                    || !ofOtherRelease.equals(presence.otherReleaseAgentUids());
            connected = presence.connectedAgentUids();
            ofOtherRelease = presence.otherReleaseAgentUids();
            complete = true;
        }
        heard(next);
        if (changed) {
            listener.heard(LedgerEventRouter.PRESENCE_CHANGED);
        }
    }

    private boolean accepted(SwarmState next) {
        var known = state;
        return next.clusterUid().equals(swarm.clusterUid()) && (known == null || next.epoch() > known.epoch()
                || next.epoch() == known.epoch() && next.term() >= known.term());
    }

    private static @Nullable LedgerEventRouter change(@Nullable SwarmState before, SwarmState next, boolean wasFresh) {
        if (before == null || !wasFresh || before.leader() != next.leader() || before.term() != next.term()
                || before.epoch() != next.epoch()) {
            return LedgerEventRouter.LEADER_CHANGED;
        }
        if (before.drain() != next.drain()) {
            return LedgerEventRouter.DRAIN_CHANGED;
        }
        return before.connectedByType().equals(next.connectedByType()) && before.voters().equals(next.voters())
                && before.unreachable().equals(next.unreachable())
                && Objects.equals(before.queen(), next.queen()) && before.decisions().equals(next.decisions())
                && before.avoided().equals(next.avoided()) && warnings(before).equals(warnings(next))
                        ? null
                        : LedgerEventRouter.REPORT_CHANGED;
    }

    private static List<String> warnings(SwarmState state) {
        return state.capacity().stream().filter(one -> one.usage().nearlyFull()).map(Capacity::describe).toList();
    }

    /** The leader's limits; empty: none is known. */
    public List<Capacity> capacity() {
        return state().map(SwarmState::capacity).orElse(List.of());
    }

    /** Detects silence of the leader; called periodically. */
    public void tick() {
        boolean wasFresh;

        synchronized (this) {
            long now = nanoTime.getAsLong();
            wasFresh = fresh;
            boolean wasCutOff = cutOff;
            fresh &= now - heardAt <= SILENCE.toNanos();
            cutOff = !fresh && state != null && now - followerHeardAt > SILENCE.toNanos();
            if (fresh == wasFresh && cutOff == wasCutOff) {
                return;
            }
        }
        listener.heard(wasFresh ? LedgerEventRouter.LEADER_SILENT : LedgerEventRouter.REPORT_CHANGED);
    }

    /** A replica has answered that it does not lead. */
    public synchronized void followerHeard() {
        followerHeardAt = nanoTime.getAsLong();
    }

    /** Whether there was a leader, and now neither it nor any other replica answers. */
    public synchronized boolean cutOff() {
        return cutOff;
    }

    /** Whether to ask all replicas. That begins before the leader counts as lost, so that {@link #cutOff} is known by then. */
    public synchronized boolean leaderIsLate() {
        return !fresh || nanoTime.getAsLong() - heardAt > SILENCE.toNanos() * 2 / 3;
    }

    /** Another replica named this one as the leader. */
    public synchronized void suspect(int ordinal) {
        leader = ordinal;
    }

    /** The replica does not answer, or does not lead: forget it, if it is the leader that is known. */
    public synchronized void forgetLeader(int ordinal) {
        if (leader == ordinal) {
            leader = -1;
        }
    }

    /** Ordinal of the replica to ask; empty: no leader is known. */
    public synchronized OptionalInt leader() {
        return leader < 0 ? OptionalInt.empty() : OptionalInt.of(leader);
    }

    public synchronized Optional<SwarmState> state() {
        return Optional.ofNullable(state);
    }

    /** Whether the leader was heard within {@link #SILENCE}. */
    public synchronized boolean fresh() {
        return fresh;
    }

    /** Whether an agent that was not seen is really not connected: false for a moment after the start, before the first Presence. */
    public synchronized boolean complete() {
        return complete || nanoTime.getAsLong() - begun > LISTENING.toNanos();
    }

    /** UIDs of the SwarmAgents that have an open stream, but get no new step because they are of another release. */
    public synchronized Set<String> ofOtherRelease() {
        return ofOtherRelease;
    }

    /** UIDs of the SwarmAgents of this release with an open stream. */
    public synchronized Set<String> connected() {
        return connected;
    }
}
