package io.claudeflow.swarm.hivemind.adapter.raft;

import io.claudeflow.swarm.hivemind.port.RaftGroup;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The voters of the group of a running Raft server. Ratis sends a new one the log before it may vote (staging). */
final class RaftMembers implements RaftGroup {
    private static final Logger LOG = LoggerFactory.getLogger(RaftMembers.class);
    /** A follower that has not answered for this long counts as absent; its heartbeats come every quarter of a second. */
    private static final long ALIVE_MILLIS = 1_500;
    private static final long HAND_OVER_MILLIS = 2_000;
    /** A follower that has not answered for this long gets a new connection, and another one after each further period. */
    static final long SILENT_MILLIS = 5_000;
    /** Entries that a replica may lack and still count as caught up: under load a follower is always a few behind. */
    private static final long ON_THE_WAY = 100;

    private final Vertx vertx;
    private final RaftServer server;
    private final RaftGroupId group;
    private final RaftConfig config;
    private final WorkerExecutor executor;
    private final FollowerContact answers;
    /** Not the client id of the proposals, because Ratis identifies calls by client and number. */
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    /** Number of leadership transfers in progress: their target starts an election without waiting for a timeout. */
    private final AtomicInteger handingOver = new AtomicInteger();

    RaftMembers(Vertx vertx, RaftServer server, RaftGroupId group, RaftConfig config, WorkerExecutor executor,
            FollowerContact answers) {
        this.vertx = vertx;
        this.server = server;
        this.group = group;
        this.config = config;
        this.executor = executor;
        this.answers = answers;
    }

    /**
     * Closes a follower's connections to the others, so that the next election opens new ones. A follower uses them for elections only, and
     * gRPC retries one to a peer that was away in the last election only after its backoff, which grows to minutes.
     */
    void renewConnections() {
        executor.executeBlocking(() -> {
            var division = server.getDivision(group);
            if (!division.getInfo().isLeader()
                    && server.getServerRpc() instanceof RaftServerRpcWithProxy<?, ?> connections) {
                division.getRaftConf()
                        .getAllPeers()
                        .stream()
                        .map(RaftPeer::getId)
                        .filter(peer -> !peer.equals(server.getId()))
                        .forEach(connections.getProxies()::resetProxy);
            }
            return null;
        }).onFailure(cause -> LOG.atDebug().setCause(cause).log("connections were not renewed"));
    }

    /**
     * Closes connections to followers that have not answered for long: gRPC may keep failing on one whose peer is back under another
     * address (grpc-java 12958), and that peer would never hear from a leader. Does nothing on a follower.
     *
     * @param period how often this is called, in milliseconds
     */
    void renewSilent(long period) {
        executor.executeBlocking(() -> {
            long most = config.timeoutScale().of(SILENT_MILLIS);
            var info = server.getDivision(group).getInfo();
            if (info.isLeader() && server.getServerRpc() instanceof RaftServerRpcWithProxy<?, ?> connections) {
                for (var follower : info.getRoleInfoProto().getLeaderInfo().getFollowerInfoList()) {
                    long silent = follower.getLastRpcElapsedTimeMs();
                    if (silent >= most && silent % most < period) {
                        var peer = RaftPeerId.valueOf(follower.getId().getId());
                        LOG.atInfo().addKeyValue("peer", peer).log("a follower does not answer, connecting anew");
                        connections.getProxies().resetProxy(peer);
                    }
                }
            }
            return null;
        }).onFailure(cause -> LOG.atDebug().setCause(cause).log("connections were not renewed"));
    }

    @Override
    public @Nullable Members members() {
        try {
            var division = server.getDivision(group);
            var conf = division.getRaftConf();
            if (!division.getInfo().isLeader() || !conf.getPreviousPeers().isEmpty()) {
                return null;
            }
            var alive = heard(division);
            return new Members(conf.getCurrentPeers()
                    .stream()
                    .map(RaftMembers::peer)
                    .sorted(
                            Comparator.comparingInt(Peer::ordinal))
                    .toList(), server.getId().toString(), alive);
        } catch (IOException e) {
            LOG.atDebug().setCause(e).log("the group is not there");
            return null;
        }
    }

    @Override
    public List<Integer> unreachable() {
        try {
            return server.getDivision(group)
                    .getInfo()
                    .getRoleInfoProto()
                    .getLeaderInfo()
                    .getFollowerInfoList()
                    .stream()
                    .filter(follower -> follower.getLastRpcElapsedTimeMs() > config.timeoutScale()
                            .of(2 * SILENT_MILLIS))
                    .map(follower -> PeerIds.ordinal(follower.getId().getId().toStringUtf8()))
                    .distinct()
                    .sorted()
                    .toList();
        } catch (IOException e) {
            LOG.atDebug().setCause(e).log("the group is not there");
            return List.of();
        }
    }

    /** The leader itself, and the followers that have answered it recently. */
    private Set<String> heard(RaftServer.Division division) {
        var heard = new HashSet<String>();
        heard.add(server.getId().toString());
        for (var follower : division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList()) {
            if (follower.getLastRpcElapsedTimeMs() <= config.timeoutScale().of(ALIVE_MILLIS)) {
                heard.add(follower.getId().getId().toStringUtf8());
            }
        }
        return heard;
    }

    /**
     * Whether a majority has answered so recently that the others cannot have elected another leader. A follower votes for another one only
     * after it has heard nothing from its leader for the shortest election timeout. That time is counted here from when the leader sent the
     * request, which is before the follower received it.
     */
    boolean certain() {
        try {
            var division = server.getDivision(group);
            var conf = division.getRaftConf();
            return handingOver.get() == 0 && division.getInfo().isLeader() && follows(conf.getCurrentPeers())
                    && (conf.getPreviousPeers().isEmpty() || follows(conf.getPreviousPeers()));
        } catch (IOException e) {
            LOG.atDebug().setCause(e).log("the group is not there");
            return false;
        }
    }

    private boolean follows(Collection<RaftPeer> voters) {
        return 2 * voters.stream()
                .filter(voter -> voter.getId().equals(server.getId())
                        || answers.within(voter.getId().toString(), RaftSettings.election(config)))
                .count() > voters.size();
    }

    private static Peer peer(RaftPeer peer) {
        var id = peer.getId().toString();
        return new Peer(id, PeerIds.ordinal(id), peer.getAddress());
    }

    private static List<RaftPeer> peers(Collection<Peer> peers) {
        return peers.stream()
                .map(peer -> RaftPeer.newBuilder().setId(peer.id()).setAddress(peer.address()).build())
                .toList();
    }

    @Override
    public Future<Void> change(Members before, List<Peer> after) {
        var arguments = new SetConfigurationRequest.Arguments.Builder()
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .setServersInCurrentConf(peers(before.voters()))
                .setServersInNewConf(peers(after))
                .build();
        return ask(() -> server.setConfigurationAsync(new SetConfigurationRequest(client, server.getId(), group,
                calls.incrementAndGet(), arguments)));
    }

    @Override
    public Future<Void> handOver(Peer to) {
        handingOver.incrementAndGet();
        return ask(() -> server.transferLeadershipAsync(new TransferLeadershipRequest(client, server.getId(), group,
                calls.incrementAndGet(), RaftPeerId.valueOf(to.id()), HAND_OVER_MILLIS)))
                .onComplete(_ -> handingOver.decrementAndGet());
    }

    /** Transfers leadership to the voter that has committed most, of those that answer; does nothing if there is none. */
    Future<Void> handOver() {
        var now = members();
        if (now == null) {
            return Future.succeededFuture();
        }
        var commits = commits();
        return now.voters()
                .stream()
                .filter(voter -> !voter.id().equals(now.self()) && now.alive().contains(voter.id()))
                .max(Comparator.comparingLong(voter -> commits.getOrDefault(voter.ordinal(), -1L)))
                .map(this::handOver)
                .orElseGet(Future::succeededFuture);
    }

    private Future<Void> ask(Callable<CompletableFuture<RaftClientReply>> request) {
        var context = vertx.getOrCreateContext();
        return executor.executeBlocking(request, true)
                .compose(reply -> Future.fromCompletionStage(reply, context))
                .compose(reply -> reply.isSuccess()
                        ? Future.succeededFuture()
                        : Future.failedFuture(new SwarmException(ErrorCode.INDETERMINATE,
                                "the Raft request failed: " + reply.getException(), reply.getException())));
    }

    /** Whether this replica has applied what its leader had committed at its last message, except for a few entries. */
    boolean caughtUp() {
        try {
            var info = server.getDivision(group).getInfo();
            var leader = info.getLeaderId();
            long committed = leader == null ? -1 : commits().getOrDefault(PeerIds.ordinal(leader.toString()), -1L);
            return info.isLeader() || committed >= 0 && info.getLastAppliedIndex() >= committed - ON_THE_WAY;
        } catch (IOException e) {
            LOG.atDebug().setCause(e).log("the group is not there");
            return false;
        }
    }

    /** How far each voter has committed, as the leader knows, by ordinal; -1: unknown. */
    Map<Integer, Long> commits() {
        var commits = new TreeMap<Integer, Long>();
        try {
            var division = server.getDivision(group);
            RaftConfiguration conf = division.getRaftConf();
            for (var info : division.getCommitInfos()) {
                var id = info.getServer().getId().toStringUtf8();
                if (conf.getPeer(RaftPeerId.valueOf(id)) != null) {
                    commits.merge(PeerIds.ordinal(id), info.getCommitIndex(), Math::max);
                }
            }
        } catch (IOException e) {
            LOG.atDebug().setCause(e).log("the group is not there");
        }
        return commits;
    }
}
