package io.claudeflow.swarm.memory.adapter.hazelcast.member;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastException;
import io.claudeflow.swarm.memory.adapter.hazelcast.grid.Grid;
import java.util.Optional;

/** Detects split brain: members that exist but are not in this member's cluster view. Blocking, a few seconds for each member. */
final class SplitBrainProbe {
    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;

    private final MemberConfig config;

    SplitBrainProbe(MemberConfig config) {
        this.config = config;
    }

    /** Whether there is a side that this one has to join. */
    boolean better(VisibleMembers mine) {
        return config.members().stream().anyMatch(member -> ask(member).filter(mine::yieldsTo).isPresent());
    }

    /** The side of the member at that address; empty when it does not answer. */
    private Optional<VisibleMembers> ask(String address) {
        try {
            var client = HazelcastClient.newHazelcastClient(settings(address));
            try {
                return Optional.of(VisibleMembers.of(client));
            } finally {
                client.getLifecycleService().terminate();
            }
        } catch (HazelcastException | IllegalStateException e) {
            return Optional.empty();
        }
    }

    private ClientConfig settings(String address) {
        var settings = new ClientConfig().setClusterName(Grid.name(config.password()));
        settings.getNetworkConfig().addAddress(address).setConnectionTimeout(CONNECT_TIMEOUT_MILLIS);
        settings.getConnectionStrategyConfig().getConnectionRetryConfig().setClusterConnectTimeoutMillis(0);
        settings.setProperty("hazelcast.client.heartbeat.interval", "1000");
        settings.setProperty("hazelcast.client.heartbeat.timeout", String.valueOf(CONNECT_TIMEOUT_MILLIS));
        settings.setProperty("hazelcast.client.invocation.timeout.seconds", "2");
        // Otherwise it would log at length each time that a member does not answer.
        settings.setProperty("hazelcast.logging.type", "none");
        settings.getMetricsConfig().setEnabled(false);
        return settings;
    }
}
