package io.claudeflow.swarm.kit.cluster;

import com.hazelcast.config.Config;
import com.hazelcast.core.LifecycleEvent;
import io.vertx.core.Completable;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Makes the event bus look its consumers up again after a split. Vert.x 5.0.7 caches them by address and ignores
 * {@link RegistrationListener#registrationsLost}, so a member would never publish to those that subscribed while it was away.
 */
final class RefreshingClusterManager extends HazelcastClusterManager {
    private final Set<String> addresses = ConcurrentHashMap.newKeySet();
    private volatile @Nullable RegistrationListener cache;

    RefreshingClusterManager(Config config) {
        super(config);
    }

    @Override
    public void registrationListener(RegistrationListener listener) {
        super.registrationListener(listener);
        cache = listener;
    }

    @Override
    public void getRegistrations(String address, Completable<List<RegistrationInfo>> promise) {
        addresses.add(address);
        super.getRegistrations(address, promise);
    }

    @Override
    public synchronized void stateChanged(LifecycleEvent event) {
        var stale = cache;
        if (event.getState() == LifecycleEvent.LifecycleState.MERGED && stale != null) {
            // An update without registrations evicts the address.
            addresses.forEach(address -> stale.registrationsUpdated(new RegistrationUpdateEvent(address, List.of())));
        }
        super.stateChanged(event);
    }
}
