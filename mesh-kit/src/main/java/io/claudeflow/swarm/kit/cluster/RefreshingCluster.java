package io.claudeflow.swarm.kit.cluster;

import com.hazelcast.config.Config;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the consumers of the addresses in use again every few seconds. Vert.x 5.0.7 caches them until Hazelcast reports a change, and
 * nothing is reported when the halves of a split merge: neither would ever publish to the subscribers of the other.
 */
final class RefreshingCluster extends HazelcastClusterManager {
    private static final long PERIOD_MS = 5_000;

    private final Set<String> addresses = ConcurrentHashMap.newKeySet();
    private volatile @Nullable RegistrationListener cache;

    RefreshingCluster(Config config) {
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

    /** Goes on until that instance is closed. A lookup that fails leaves the cache as it is. */
    void keepRefreshing(Vertx vertx) {
        vertx.setTimer(PERIOD_MS, _ -> Future.join(addresses.stream().map(this::refresh).toList()).onComplete(_ -> {
            if (isActive()) {
                keepRefreshing(vertx);
            }
        }));
    }

    private Future<List<RegistrationInfo>> refresh(String address) {
        return Future.<List<RegistrationInfo>>future(found -> super.getRegistrations(address, found))
                .onSuccess(found -> Objects.requireNonNull(cache)
                        .registrationsUpdated(new RegistrationUpdateEvent(address, found)));
    }
}
