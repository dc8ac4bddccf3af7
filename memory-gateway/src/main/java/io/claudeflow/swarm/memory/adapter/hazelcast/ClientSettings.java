package io.claudeflow.swarm.memory.adapter.hazelcast;

import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.config.ClientConnectionStrategyConfig.ReconnectMode;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.LifecycleListener;
import io.claudeflow.swarm.memory.adapter.hazelcast.grid.Grid;
import io.claudeflow.swarm.memory.adapter.hazelcast.grid.MemberStatus;
import io.claudeflow.swarm.memory.port.StoreConfig;
import java.util.List;

/** The configuration of a gateway's Hazelcast client, which connects in the background and retries without limit. */
final class ClientSettings {
    /** The maximum number of unanswered requests. */
    private static final String MAX_OUTSTANDING_REQUESTS = "8192";

    private ClientSettings() {}

    static ClientConfig of(StoreConfig store, LifecycleListener listener) {
        var config = new ClientConfig().setClusterName(Grid.name(store.password()))
                .setSerializationConfig(Grid.serialization(MemberStatus.NONE))
                .addListenerConfig(new ListenerConfig(listener));
        config.getNetworkConfig()
                .setAddresses(List.of(store.address().split(",")))
                .setConnectionTimeout((int) store.deadline().toMillis());
        config.getConnectionStrategyConfig()
                .setAsyncStart(true)
                .setReconnectMode(ReconnectMode.ASYNC)
                .getConnectionRetryConfig()
                .setInitialBackoffMillis(100)
                .setMaxBackoffMillis(1_000);
        // Each backup is acknowledged to the client by the member that holds it, and a write without all acknowledgements after three
        // seconds fails. If the owner of the entry counted them instead, it would count a member that is lost meanwhile.
        config.setBackupAckToClientEnabled(true);
        config.setProperty("hazelcast.client.operation.fail.on.indeterminate.state", "true");
        config.setProperty("hazelcast.client.operation.backup.timeout.millis", "3000");
        config.setProperty("hazelcast.client.max.concurrent.invocations", MAX_OUTSTANDING_REQUESTS);
        config.setProperty("hazelcast.client.invocation.timeout.seconds", String.valueOf(store.deadline().toSeconds()));
        config.setProperty("hazelcast.client.heartbeat.interval", "1000");
        config.setProperty("hazelcast.client.heartbeat.timeout", "5000");
        config.setProperty("hazelcast.logging.type", "slf4j");
        // The details would include the cluster's name, which is confidential.
        config.setProperty("hazelcast.logging.details.enabled", "false");
        config.getMetricsConfig().setEnabled(false);
        return config;
    }
}
