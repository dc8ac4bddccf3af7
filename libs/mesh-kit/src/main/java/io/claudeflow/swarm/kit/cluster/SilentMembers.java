package io.claudeflow.swarm.kit.cluster;

import com.hazelcast.cluster.Member;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import io.claudeflow.swarm.kit.replica.TcpReset;
import io.netty.channel.group.ChannelGroup;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells unreachable members from slow ones. The kernel accepts connections for a process however slow that is, so a silent member that accepts
 * none is cut off or gone. It is removed without the wait of {@link MemberConfig#HEARTBEAT_TIMEOUT}, during which no new pod could join.
 */
final class SilentMembers {
    private static final long PERIOD_MILLIS = 2_000;
    /** Members send a heartbeat every 3 s. */
    private static final long MAX_SILENCE_MILLIS = 7_000;
    /** Within this time, Linux sends at least three SYN packets. */
    private static final int CONNECT_TIMEOUT_MILLIS = 4_000;

    private final Vertx vertx;
    private final CachingCluster manager;
    private final ClusterServiceImpl cluster;
    private final ChannelGroup busConnections;
    private final int busPort;
    private final Set<Member> probed = ConcurrentHashMap.newKeySet();
    /** A member that was removed stays here for a while, because its registrations outlive it. The value is when it was last a member. */
    private final Map<String, Long> silent = new HashMap<>();

    SilentMembers(Vertx vertx, CachingCluster manager, int busPort) {
        this.vertx = vertx;
        this.manager = manager;
        this.busPort = busPort;
        cluster = (ClusterServiceImpl) manager.getHazelcastInstance().getCluster();
        busConnections = BusInternals.outboundConnections(vertx);
    }

    /** Runs until the Vert.x instance is closed. */
    void start() {
        vertx.setPeriodic(PERIOD_MILLIS, _ -> check());
    }

    private void check() {
        long now = cluster.getClusterTime();
        for (var member : cluster.getMembers()) {
            var id = member.getAttribute(MemberConfig.NODE_ID);
            long heard = cluster.getClusterHeartbeatManager().getLastHeartbeatTime(member);
            if (member.localMember() || heard == 0 || now - heard <= MAX_SILENCE_MILLIS) {
                silent.remove(id);
            } else {
                silent.put(id, now);
                if (probed.add(member)) {
                    // Vert.x' workers may all be waiting for this very member.
                    Thread.ofVirtual().name("probe " + member.getAddress()).start(() -> probe(member));
                }
            }
        }
        silent.values().removeIf(seen -> now - seen > MemberConfig.HEARTBEAT_TIMEOUT.toMillis());
        manager.silent(silent.keySet());
    }

    private void probe(Member member) {
        var address = new InetSocketAddress(member.getAddress().getHost(), busPort);
        try {
            if (!reachable(address)) {
                // TCP doubles its pauses, so after a repair these would stay silent for up to as long as the cut has lasted.
                busConnections.stream()
                        .filter(channel -> address.equals(channel.remoteAddress()))
                        .forEach(TcpReset::now);
                cluster.suspectMember(member, "it sends no heartbeats and cannot be reached", true);
            }
        } finally {
            probed.remove(member);
        }
    }

    /** A member that is still starting refuses the connection. A fault on this side, such as a lack of sockets, says nothing about the member. */
    private static boolean reachable(InetSocketAddress address) {
        try (var socket = new Socket()) {
            socket.connect(address, CONNECT_TIMEOUT_MILLIS);
            return true;
        } catch (IOException e) {
            return !(e instanceof SocketTimeoutException || e instanceof NoRouteToHostException);
        }
    }
}
