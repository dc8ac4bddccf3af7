package io.claudeflow.swarm.kit.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.cluster.MembershipEvent;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When two members merge into another half, the second one may clean up after the first when that is already back. */
@Tag("fault")
class LateCleanupIT {
    private static final List<String> ADDRESSES = List.of("127.0.49.2", "127.0.49.3");

    private final List<Vertx> members = new ArrayList<>();

    @AfterEach
    void end() {
        members.forEach(member -> member.close().await());
    }

    @Test
    void aMemberRestoresWhatAnotherHasRemovedForIt() {
        for (var address : ADDRESSES) {
            members.add(MeshVertx.clustered(new ClusterConfig("demo/late", address,
                    new ClusterConfig.Seeds.Members(ADDRESSES), 15_701, 5_701, Certificates.NONE)).await().vertx());
        }
        var first = manager(members.getFirst());
        var second = manager(members.getLast());
        Awaitility.await().until(() -> second.getNodes().size() == 2);
        EchoMember.serve(members.getFirst(), "kept").await();
        EchoMember.serve(members.getFirst(), "ended").await().end().await();

        var cluster = first.getHazelcastInstance().getCluster();
        second.memberRemoved(new MembershipEvent(cluster, cluster.getLocalMember(), MembershipEvent.MEMBER_REMOVED,
                cluster.getMembers()));

        var grid = second.getHazelcastInstance();
        Awaitility.await().ignoreExceptionsInstanceOf(SwarmException.class).untilAsserted(() -> {
            assertEquals(Set.of("echo.kept"), grid.getMultiMap(MemberConfig.CONSUMERS).keySet());
            assertTrue(grid.getMap(MemberConfig.PORTS).containsKey(first.getNodeId()));
            assertEquals(new EchoMember.Told("kept", "hello"), new Bus(members.getLast())
                    .request(EchoMember.channel("kept"), new EchoMember.Ask("hello"), TraceContext.root())
                    .await());
        });
    }

    private static CachingCluster manager(Vertx member) {
        return (CachingCluster) ((VertxInternal) member).clusterManager();
    }
}
