package io.claudeflow.swarm.kit.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.partition.MigrationInfo;
import com.hazelcast.internal.partition.impl.MigrationInterceptor;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("thorough")
class PromotionTimeoutIT {
    private static final List<String> HOSTS = List.of("127.48.0.1", "127.48.0.2");

    @Test
    void aPromotionThatOutlastsTheTimeoutOfHeartbeatsEnds() {
        var members = HOSTS.stream().map(PromotionTimeoutIT::member).toList();
        try {
            var master = members.getFirst();
            Awaitility.await().until(() -> master.getCluster().getMembers().size() == 2);
            master.getMap("entries").put("key", "value");
            Awaitility.await().until(master.getPartitionService()::isClusterSafe);
            var completed = new AtomicBoolean();
            ((HazelcastInstanceProxy) master).getOriginal().node.partitionService
                    .setMigrationInterceptor(new MigrationInterceptor() {
                        @Override
                        public void onPromotionStart(MigrationParticipant participant,
                                Collection<MigrationInfo> migrations) {
                            new CompletableFuture<Boolean>().completeOnTimeout(true, 6, TimeUnit.SECONDS).join();
                        }

                        @Override
                        public void onPromotionComplete(MigrationParticipant participant,
                                Collection<MigrationInfo> migrations, boolean success) {
                            completed.set(success);
                        }
                    });

            members.getLast().getLifecycleService().terminate();

            Awaitility.await("the promotion").atMost(Duration.ofSeconds(40)).untilTrue(completed);
            assertEquals("value", master.getMap("entries").get("key"));
        } finally {
            members.forEach(member -> member.getLifecycleService().terminate());
        }
    }

    private static HazelcastInstance member(String host) {
        var config = MemberSettings.at("promotion", host, ClusterConfig.MEMBER_PORT, Duration.ofSeconds(5));
        config.getNetworkConfig()
                .getJoin()
                .getTcpIpConfig()
                .setEnabled(true)
                .addMember(HOSTS.getFirst() + ":" + ClusterConfig.MEMBER_PORT);
        var member = Hazelcast.newHazelcastInstance(config);
        PromotionTimeout.extend(member, Duration.ofMinutes(1));
        return member;
    }
}
