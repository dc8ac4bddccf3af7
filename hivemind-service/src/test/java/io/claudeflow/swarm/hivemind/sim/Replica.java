package io.claudeflow.swarm.hivemind.sim;

import io.claudeflow.swarm.hivemind.codec.EntryCodec;
import io.claudeflow.swarm.hivemind.codec.SnapshotCodec;
import io.claudeflow.swarm.hivemind.leader.Coordinator;
import io.claudeflow.swarm.hivemind.leader.LeaderDependencies;
import io.claudeflow.swarm.hivemind.leader.NoMeters;
import io.claudeflow.swarm.hivemind.leader.PlainAnswers;
import io.claudeflow.swarm.hivemind.leader.term.AgentLease;
import io.claudeflow.swarm.hivemind.leader.term.LeaderConfig;
import io.claudeflow.swarm.hivemind.ledger.LedgerImage;
import io.claudeflow.swarm.hivemind.ledger.rules.Ledger;
import io.claudeflow.swarm.kit.capacity.PodHeap;
import io.claudeflow.swarm.mesh.autoscaler.TemplateCapabilities;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One replica of the hive-mind: a volume, clocks, and a process that may crash and restart. */
final class Replica implements RaftNode.Machine {
    /** Entries after which a replica compares its whole state with the others'. */
    private static final int COMPARED = 512;

    final int ordinal;
    final Host host;
    final Clocks clocks;
    private final RaftLog volume = new RaftLog();
    private final Swarm swarm;
    /** Whether the volume is nearly full. */
    boolean full;
    private @Nullable Running running;

    /** The state that a crash loses. */
    private static final class Running {
        final SimLog log;
        final Gateway gateway;
        final SimClientTransport door;
        final Coordinator coordinator;
        Ledger ledger;
        @Nullable
        RaftNode raft;

        Running(SimLog log, Gateway gateway, SimClientTransport door, Coordinator coordinator, Ledger ledger) {
            this.log = log;
            this.gateway = gateway;
            this.door = door;
            this.coordinator = coordinator;
            this.ledger = ledger;
        }
    }

    Replica(Swarm swarm, int ordinal, Host host) {
        this.swarm = swarm;
        this.ordinal = ordinal;
        this.host = host;
        clocks = new Clocks(swarm.time);
    }

    /** Starts a new process on the volume. */
    void start() {
        host.start();
        var snapshot = volume.snapshot();
        if (snapshot != null) {
            swarm.tally.count(Fault.RESTART_FROM_SNAPSHOT);
        }
        var log = new SimLog(this, swarm);
        var gateway = new Gateway(swarm, this);
        var door = new SimClientTransport();
        var config = new LeaderConfig("uid", Swarm.NAME, ordinal,
                new AgentLease(Duration.ofSeconds(5), Duration.ofSeconds(1), Duration.ofSeconds(1)),
                new PodHeap(1L << 30, false),
                TemplateCapabilities.NONE, LeaderConfig.RECONNECT_TIME);
        var needs = new LeaderDependencies(config, log, gateway, swarm.watched == null ? door : swarm.watched,
                new PodTokens(clocks), (when, _, _) -> holds(when), new PlainAnswers(Graphs::digest), new NoMeters(),
                state -> swarm.heard(this, state), _ -> {}, _ -> {}, clocks::millis,
                () -> Instant.ofEpochMilli(clocks.wallMillis()), (_, _) -> Future.failedFuture("no operator"),
                new DirectMemory(_ -> Future.failedFuture("no memory")));
        var coordinator = new Coordinator(needs, cause -> {
            throw new IllegalStateException(cause);
        });
        running = new Running(log, gateway, door, coordinator, new Ledger(
                snapshot == null ? Work.begun() : image(snapshot.bytes())));
        running.raft = new RaftNode(ordinal, Swarm.REPLICAS, host, volume, this, this::send);
        tick(coordinator);
    }

    /** Conditions are evaluated asynchronously, and take some time. */
    private Future<Boolean> holds(String when) {
        Promise<Boolean> answer = Promise.promise();
        host.after(swarm.time.below(300), () -> {
            try {
                answer.complete(Graphs.holds(when));
            } catch (IllegalArgumentException e) {
                answer.fail(e);
            }
        });
        return answer.future();
    }

    private void tick(Coordinator coordinator) {
        host.after(Coordinator.TICK_MILLIS, () -> {
            coordinator.tick();
            tick(coordinator);
        });
    }

    void crash() {
        host.crash();
        running = null;
    }

    private Running running() {
        return Objects.requireNonNull(running);
    }

    RaftNode raft() {
        return Objects.requireNonNull(running().raft);
    }

    Coordinator coordinator() {
        return running().coordinator;
    }

    Gateway gateway() {
        return running().gateway;
    }

    SimClientTransport door() {
        return running().door;
    }

    /** The ledger's present state. */
    LedgerImage image() {
        return running().ledger.image();
    }

    /** Whether this replica believes that it leads, according to the model of Raft; it may be wrong. */
    boolean leads() {
        var now = running;
        return now != null && now.raft != null && now.raft.leads();
    }

    private void send(int to, RaftMessage message) {
        var peer = swarm.replica(to);
        swarm.network.datagram(host, peer.host, () -> peer.raft().receive(message));
    }

    @Override
    public void apply(long index, RaftLog.Entry entry) {
        var bytes = entry.bytes();
        if (bytes == null) {
            return;
        }
        var now = running();
        var read = EntryCodec.read(ByteBuffer.wrap(bytes));
        var applied = now.ledger.apply(swarm.planted.entry(read, now.ledger));
        now.ledger = swarm.planted.ledger(now.ledger, applied);
        boolean first = swarm.checker.applied(this, index, applied);
        now.log.applied(applied, entry, first);
        if (index % COMPARED == 0) {
            swarm.checker.state(this, index, bytes(image()));
        }
    }

    @Override
    public void leading() {
        running().log.leading(image(), running().ledger.nextDeadline());
        swarm.leads(this);
    }

    @Override
    public void following(int leader) {
        running().log.following(leader);
    }

    @Override
    public void restore(RaftLog.Snapshot snapshot) {
        swarm.tally.count(Fault.SNAPSHOT_INSTALLED);
        running().ledger = new Ledger(image(snapshot.bytes()));
    }

    /** Writes a snapshot and keeps that many entries before it. */
    void snapshot(int before) {
        if (raft().applied() > 0) {
            var image = image();
            var bytes = bytes(image);
            swarm.checker.state(this, raft().applied(), bytes);
            var kept = swarm.planted.image(image);
            raft().compact(kept == image ? bytes : bytes(kept), before);
        }
    }

    static byte[] bytes(LedgerImage image) {
        var out = new ByteArrayOutputStream();
        try {
            SnapshotCodec.write(image, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    private static LedgerImage image(byte[] snapshot) {
        try {
            return SnapshotCodec.read(new ByteArrayInputStream(snapshot));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
