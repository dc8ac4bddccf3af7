package io.claudeflow.swarm.kit.cluster;

import com.hazelcast.config.Config;
import java.time.Duration;

/** The common settings of all Hazelcast members. They are in code, because reading Hazelcast's XML slows down the start. */
public final class MemberSettings {
    private MemberSettings() {}

    /**
     * A member that binds to one address. The caller adds the members to join.
     *
     * @param cluster the cluster's name; members of other clusters are ignored
     * @param port    the same on every member
     * @param silence how long a member may send no heartbeat before it is removed; a killed member is removed at once, because its
     *                connections close and it refuses new ones
     */
    public static Config at(String cluster, String address, int port, Duration silence) {
        var config = new Config();
        config.setClusterName(cluster);
        network(config, address, port);
        failureDetection(config, silence);
        quiet(config);
        small(config);
        return config;
    }

    private static void network(Config config, String address, int port) {
        var network = config.getNetworkConfig();
        network.setPort(port).setPortAutoIncrement(false).setPublicAddress(address);
        config.setProperty("hazelcast.local.localAddress", address);
        config.setProperty("hazelcast.socket.bind.any", "false");
        var join = network.getJoin();
        join.getMulticastConfig().setEnabled(false);
        join.getAutoDetectionConfig().setEnabled(false);
        // Members that start at the same time ask each other for a master for this long, before one of them becomes the master.
        join.getTcpIpConfig().setConnectionTimeoutSeconds(2);
    }

    /** After a split, the two halves search for each other every 5 s (default: 2 to 5 min). */
    private static void failureDetection(Config config, Duration silence) {
        config.setProperty("hazelcast.heartbeat.interval.seconds", "1");
        config.setProperty("hazelcast.max.no.heartbeat.seconds", String.valueOf(silence.toSeconds()));
        config.setProperty("hazelcast.merge.first.run.delay.seconds", "5");
        config.setProperty("hazelcast.merge.next.run.delay.seconds", "5");
        config.setProperty("hazelcast.wait.seconds.before.join", "1");
        config.setProperty("hazelcast.max.wait.seconds.before.join", "3");
        // Packets for a member that is slow to accept connections are dropped. The partition of a migration that has lost one takes no
        // writes for this long (default: 5 min), plus the call timeout. A migration that is merely slow sends heartbeats, and goes on.
        config.setProperty("hazelcast.partition.migration.timeout", "30");
        config.setProperty("hazelcast.graceful.shutdown.max.wait", "5");
        config.setProperty("hazelcast.cluster.shutdown.timeout.seconds", "5");
    }

    private static void quiet(Config config) {
        config.setProperty("hazelcast.phone.home.enabled", "false");
        config.setProperty("hazelcast.logging.type", "slf4j");
        config.setProperty("hazelcast.jmx", "false");
        config.setProperty("hazelcast.health.monitoring.level", "OFF");
        config.getMetricsConfig().setEnabled(false);
        config.getJetConfig().setEnabled(false);
    }

    private static void small(Config config) {
        config.setProperty("hazelcast.operation.thread.count", "2");
        config.setProperty("hazelcast.operation.generic.thread.count", "2");
        config.setProperty("hazelcast.operation.response.thread.count", "1");
        config.setProperty("hazelcast.event.thread.count", "1");
        config.setProperty("hazelcast.io.input.thread.count", "1");
        // While a frozen member accepts connections but does not answer, the thread that writes to it is blocked (Hazelcast issue 26473).
        // Members that share this thread would miss each other's heartbeats, and the mesh would fall apart.
        config.setProperty("hazelcast.io.output.thread.count", "16");
        config.setProperty("hazelcast.slow.operation.detector.enabled", "false");
    }
}
