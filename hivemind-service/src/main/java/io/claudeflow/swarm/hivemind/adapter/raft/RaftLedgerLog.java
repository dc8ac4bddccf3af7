package io.claudeflow.swarm.hivemind.adapter.raft;

import io.claudeflow.swarm.hivemind.events.EventLog;
import io.claudeflow.swarm.hivemind.ledger.ApplyResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerImage;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.port.JoinGroupTransport;
import io.claudeflow.swarm.hivemind.port.LedgerLog;
import io.claudeflow.swarm.hivemind.port.RaftGroup;
import io.claudeflow.swarm.hivemind.port.VolumeBudget;
import io.claudeflow.swarm.kit.app.AlignedTimers;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The replicated log of one replica, on Apache Ratis. */
public final class RaftLedgerLog implements LedgerLog {
    /** Most entries between two snapshots; each holds up to 512 commands. */
    public static final long SNAPSHOT_ENTRIES = 8_192;

    private static final Logger LOG = LoggerFactory.getLogger(RaftLedgerLog.class);
    private static final long WATCH_MS = 1_000;
    private static final Duration START = Duration.ofSeconds(60);

    private final Vertx vertx;
    private final RaftConfig config;
    private final long snapshotEntries;
    private final RaftGroupId group;
    private final ClientId client = ClientId.randomId();
    private final LoggedClock clock = new LoggedClock();
    private final EventLog events;
    private final ProposalBatcher proposals;
    private final ReplicaVolume volume;
    private final VolumeSpace space;
    private final JoinGroupTransport joinTransport;
    private volatile @Nullable Running running;
    private @Nullable MembershipJoiner joining;
    /** Completes when the Raft server is open, or has failed to open. */
    private Future<Void> opening = Future.succeededFuture();
    /** The executor of a replica whose Raft server is not open yet. */
    private @Nullable WorkerExecutor idle;
    private boolean leading;
    /** Whether all founders were heard from. Until then the group is not established, so that a late founder can still join. */
    private boolean complete;
    private volatile boolean stopping;
    private volatile boolean caughtUp;

    private record Running(Listener listener, RaftServer server, WorkerExecutor executor, EntryAppender appender,
            long watch, RaftMembers members, LedgerStateMachine machine) {}

    /** @param joinTransport used by a replica with a new volume to ask the others to let it join */
    public RaftLedgerLog(Vertx vertx, RaftConfig config, long snapshotEntries, JoinGroupTransport joinTransport) {
        this.joinTransport = joinTransport;
        this.vertx = vertx;
        this.config = config;
        this.snapshotEntries = snapshotEntries;
        this.group = RaftGroupId.valueOf(config.group());
        this.volume = new ReplicaVolume(config);
        this.space = new VolumeSpace(vertx, config.data(), config.claimBytes());
        this.events = new EventLog(config.eventBytes());
        this.complete = !config.founding();
        this.proposals = new ProposalBatcher(config.epoch(), clock, () -> ThreadLocalRandom.current().nextLong(),
                this::send);
    }

    @Override
    public Future<Void> start(Listener listener) {
        var context = vertx.getOrCreateContext();
        var executor = vertx.createSharedWorkerExecutor("raft-" + config.ordinal() + "-" + config.group(), 1,
                START.toNanos(), TimeUnit.NANOSECONDS);
        opening = executor.executeBlocking(() -> {
            var identity = volume.claim();
            space.read();
            new EventFile(config.data()).readInto(events);
            return identity;
        }).compose(identity -> {
            if (stopping) {
                return Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE, "this replica stops"));
            }
            if (!identity.joining()) {
                return open(context, listener, executor, identity.peer());
            }
            join(context, listener, executor, identity.peer());
            return Future.succeededFuture();
        });
        return opening.recover(cause -> abandon(executor, cause));
    }

    /** Asks to join the group. The start does not wait for that, because others decide whether and when this replica may join. */
    private void join(Context context, Listener listener, WorkerExecutor executor, String peer) {
        var request = new JoinGroupTransport.Request(config.ordinal(), peer, config.address().apply(config.ordinal()),
                false);
        var asking = new MembershipJoiner(vertx, joinTransport, request, () -> open(context, listener, executor, peer),
                () -> executor.executeBlocking(() -> {
                    volume.joined(peer);
                    return null;
                }));
        joining = asking;
        idle = executor;
        asking.ask();
    }

    private Future<Void> open(Context context, Listener listener, WorkerExecutor executor, String peer) {
        var answers = new FollowerContact();
        var machine = new LedgerStateMachine(config, client, new Posted(context, listener, peer), events, space::budget,
                snapshotEntries);
        opening = executor.executeBlocking(() -> RaftServers.open(config, space.budget(), peer, machine, answers))
                .compose(server -> {
                    long watch = AlignedTimers.every(vertx, WATCH_MS, this::watch);
                    // Set before the start, because an election may be over before the start completes.
                    running = new Running(listener, server, executor,
                            new EntryAppender(context, server, client, group,
                                    (cause, callId) -> proposals.failed(callId, cause)),
                            watch,
                            new RaftMembers(vertx, server, group, config, executor, answers), machine);
                    return executor.<Void>executeBlocking(() -> {
                        server.start();
                        return null;
                    });
                });
        return opening;
    }

    private Future<Void> abandon(WorkerExecutor executor, Throwable cause) {
        var closed = running == null ? executor.close() : stop(Duration.ZERO);
        return closed.transform(_ -> Future.failedFuture(RaftServers.notOpened(config, cause)));
    }

    @Override
    public Future<Void> stop(Duration deadline) {
        stopping = true;
        if (joining != null) {
            joining.end();
        }
        // A Raft server that is being opened holds its volume: close it once it is open.
        return opening.transform(_ -> {
            var now = running;
            return now != null ? stop(now, deadline) : idle != null ? idle.close() : Future.succeededFuture();
        });
    }

    private Future<Void> stop(Running now, Duration deadline) {
        // A leader hands over first, so that the group is never without one.
        var handed = leading && !deadline.isZero()
                ? now.members().handOver().timeout(Math.max(1, deadline.toMillis() / 2), TimeUnit.MILLISECONDS)
                : Future.<Void>succeededFuture();
        return handed.recover(cause -> {
            LOG.atWarn().setCause(cause).log("leadership could not be handed over");
            return Future.succeededFuture();
        }).compose(_ -> close(now));
    }

    private Future<Void> close(Running now) {
        running = null;
        leading = false;
        vertx.cancelTimer(now.watch());
        proposals.close();
        now.appender().close();
        // Not on the executor: if the verticle was killed while the server was being opened, Vert.x has closed that already.
        return vertx.executeBlocking(() -> {
            now.server().close();
            new EventFile(config.data()).write(events);
            return null;
        }, false).eventually(() -> now.executor().close()).mapEmpty();
    }

    @Override
    public Future<LedgerResult> submit(LedgerCommand command) {
        return proposals.submit(command);
    }

    @Override
    public boolean certain() {
        var now = running;
        return leading && now != null && now.members().certain();
    }

    @Override
    public long now() {
        return clock.now();
    }

    @Override
    public VolumeBudget volume() {
        return space.budget();
    }

    @Override
    public List<Integer> voters() {
        var heard = commits().entrySet().stream().filter(peer -> peer.getValue() >= 0).map(Map.Entry::getKey).toList();
        complete |= heard.containsAll(config.founders());
        return complete || heard.isEmpty() ? heard : List.of(config.ordinal());
    }

    /**
     * Whether this replica has, at some time since its start, had everything that its leader had committed. The next replica may be
     * restarted only then: a leader whose followers are far behind cannot commit until one of them has caught up. Any thread.
     */
    public boolean caughtUp() {
        var now = running;
        caughtUp |= now != null && now.members().caughtUp();
        return caughtUp;
    }

    /** The ledger as this replica has applied it; null: it may be far behind. Blocks. */
    public @Nullable LedgerImage image() {
        var now = running;
        return now == null || !caughtUp() ? null : now.machine().image();
    }

    /** The recent events of this replica. */
    public EventLog events() {
        return events;
    }

    /** How far a replica has committed, as the leader knows; -1: unknown. */
    long commitOf(int ordinal) {
        return commits().getOrDefault(ordinal, -1L);
    }

    private Map<Integer, Long> commits() {
        var now = running;
        return now == null || !leading ? Map.of() : now.members().commits();
    }

    @Override
    public RaftGroup group() {
        var now = running;
        if (now == null) {
            throw new IllegalStateException("this replica does not run");
        }
        return now.members();
    }

    private void send(long callId, byte[] entry) {
        var now = running;
        if (now == null) {
            proposals.failed(callId, new SwarmException(ErrorCode.UNAVAILABLE, "this replica does not run"));
        } else {
            now.appender().append(callId, entry);
        }
    }

    /** Checks every second for a Raft server that has closed itself, unreachable followers and a full volume. */
    private void watch() {
        var now = running;
        if (now == null) {
            return;
        }
        if (now.server().getLifeCycleState().isClosingOrClosed()) {
            now.listener().failed(new SwarmException(ErrorCode.INTERNAL, "the Raft server has closed itself"));
        }
        if (leading) {
            now.members().renewSilent(WATCH_MS);
        }
        space.check();
        now.machine().compactIfDue();
    }

    /** Moves calls from Ratis' threads to the context, in their order. */
    private final class Posted implements LedgerStateMachine.Observer {
        private final Context context;
        private final Listener listener;
        /** Whether the listener leads or is about to; guarded by this, so that it changes in the order of the posted calls. */
        private boolean heard;
        private final String peer;
        private boolean member;

        Posted(Context context, Listener listener, String peer) {
            this.context = context;
            this.listener = listener;
            this.peer = peer;
        }

        @Override
        public synchronized void leading(LedgerImage image, long nextDeadline) {
            heard = true;
            context.runOnContext(_ -> lead(listener, new LedgerView(image, nextDeadline), image.header().time()));
        }

        @Override
        public synchronized void applied(ApplyResult applied, long callId) {
            if (!heard && callId < 0) {
                // Nothing to do on a follower, so its context is not woken.
                return;
            }
            context.runOnContext(_ -> {
                if (leading) {
                    listener.applied(applied);
                }
                if (callId >= 0) {
                    proposals.applied(callId, applied.results());
                }
            });
        }

        @Override
        public synchronized void leader(@Nullable RaftPeerId leader) {
            heard = false;
            context.runOnContext(_ -> follow(listener, leader));
        }

        /**
         * The log may start with configurations from before this replica joined: it is removed only by one that drops it after it was a
         * member.
         */
        @Override
        public void voters(Set<String> ids) {
            boolean was = member;
            member = ids.contains(peer);
            if (was && !member) {
                context.runOnContext(_ -> takenOut(listener, peer));
            }
        }

        @Override
        public void failed(Throwable cause) {
            if (!stopping) {
                context.runOnContext(_ -> {
                    if (!stopping) {
                        listener.failed(cause);
                    }
                });
            }
        }
    }

    private void takenOut(Listener listener, String peer) {
        var now = running;
        if (now == null) {
            return;
        }
        now.executor().executeBlocking(() -> {
            volume.removed(peer);
            return null;
        }).onComplete(_ -> {
            if (running != null) {
                listener.failed(
                        new SwarmException(ErrorCode.INVALID, "replica " + config.ordinal() + " was taken out of"
                                + " the group: it may join again under a new id when it is wanted"));
            }
        });
    }

    private void lead(Listener listener, LedgerView view, long lastLogged) {
        var now = running;
        if (now == null) {
            return;
        }
        try {
            var info = now.server().getDivision(group).getInfo();
            if (!info.isLeader()) {
                return;
            }
            clock.lead(lastLogged);
            leading = true;
            proposals.lead();
            listener.leading(info.getCurrentTerm(), view);
        } catch (IOException e) {
            listener.failed(e);
        }
    }

    private void follow(Listener listener, @Nullable RaftPeerId leader) {
        var now = running;
        if (now == null) {
            return;
        }
        leading = false;
        proposals.follow();
        try {
            long term = now.server().getDivision(group).getInfo().getCurrentTerm();
            listener.following(leader == null ? -1 : PeerIds.ordinal(leader.toString()), term);
            if (leader != null) {
                now.members().renewConnections();
            }
        } catch (IOException e) {
            listener.failed(e);
        }
    }
}
