package io.claudeflow.swarm.kit.cluster;

import com.hazelcast.config.Config;
import com.hazelcast.config.DiscoveryStrategyConfig;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MultiMapConfig;
import com.hazelcast.kubernetes.HazelcastKubernetesDiscoveryStrategyFactory;
import java.util.Map;

/** The Hazelcast configuration of a member of the mesh. */
final class MemberConfig {
    /**
     * Must be the same on every member of a mesh. Hazelcast's default of 271 is for data grids; here the partitions only hold
     * registrations.
     */
    private static final int PARTITIONS = 31;

    private MemberConfig() {}

    static Config of(ClusterConfig cluster) {
        var config = MemberSettings.at(cluster.mesh(), cluster.address(), cluster.memberPort());
        config.setProperty("hazelcast.partition.count", String.valueOf(PARTITIONS));
        // No service starts before its consumers are registered, so a lost packet must not hold a partition for long.
        config.setProperty("hazelcast.partition.migration.timeout", "5");
        config.setProperty("hazelcast.operation.call.timeout.millis", "15000");
        var join = config.getNetworkConfig().getJoin();
        switch (cluster.seeds()) {
            case ClusterConfig.Seeds.Members members -> {
                join.getTcpIpConfig().setEnabled(true);
                members.addresses().forEach(join.getTcpIpConfig()::addMember);
            }
            case ClusterConfig.Seeds.Service service -> service(config, join, service.name(), cluster.memberPort());
        }
        registrations(config);
        return config;
    }

    /**
     * Uses Hazelcast's own lookup of a service's addresses. It calls InetAddress, so it also finds names in the local kubelet's hosts file.
     */
    private static void service(Config config, JoinConfig join, String name, int port) {
        config.setProperty("hazelcast.discovery.enabled", "true");
        join.getDiscoveryConfig()
                .addDiscoveryStrategyConfig(new DiscoveryStrategyConfig(
                        new HazelcastKubernetesDiscoveryStrategyFactory(),
                        Map.of("service-dns", name, "service-port", String.valueOf(port))));
    }

    /** The two data structures in which vertx-hazelcast keeps the consumers of the event bus. */
    private static void registrations(Config config) {
        config.addMultiMapConfig(new MultiMapConfig("__vertx.subs").setBackupCount(1)
                .setValueCollectionType(MultiMapConfig.ValueCollectionType.SET));
        config.addMapConfig(new MapConfig("__vertx.nodeInfo").setBackupCount(1));
    }
}
