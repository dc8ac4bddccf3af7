package io.claudeflow.swarm.kit.cluster;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.OperationTimeoutException;
import io.claudeflow.swarm.kit.bus.ConsumerChanges;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Vert.x' cluster manager for Hazelcast, changed so that a slow member delays only the messages that are meant for it.
 *
 * <p>Hazelcast spreads the consumers of all addresses, and the ports of all members, over the members. While one of them is silent, its
 * share cannot be read. So each member reads all of it after every change, and uses that copy when Hazelcast does not answer. The same
 * reading updates Vert.x' own cache, which Hazelcast does not notify when the halves of a split merge.
 *
 * <p>A member also restores its own entries when they are missing. The members of a merging half move over one at a time, and those that
 * stay behind for a moment clean up after them. That can take effect after the merge, when Vert.x has already registered them again.
 */
final class CachingCluster extends HazelcastClusterManager implements ConsumerChanges {
    private static final Logger LOG = LoggerFactory.getLogger(CachingCluster.class);
    private static final long PERIOD_MS = 5_000;
    /** After a change, the copy is refreshed in this many periods in a row. */
    private static final int BUSY_PERIODS = 4;
    /** It is refreshed once more this many periods after the change, because members may clean up that late. */
    private static final int LATE_PERIOD = 12;
    /** Without a change, it is refreshed once in this many periods, in case an event was lost. */
    private static final int QUIET_PERIODS = 60;
    /** How long a message waits for Hazelcast before it is sent to the consumers that were read last. */
    private static final long LOOKUP_MS = 500;
    /** A write to a silent member times out after 30 s. A service that starts meanwhile must outlast {@link MemberConfig#HEARTBEAT_TIMEOUT}. */
    private static final int WRITE_ATTEMPTS = 4;

    private final Map<String, List<RegistrationInfo>> consumers = new ConcurrentHashMap<>();
    private final Map<String, NodeInfo> members = new ConcurrentHashMap<>();
    private final Set<Own> own = ConcurrentHashMap.newKeySet();
    private final Set<String> running = ConcurrentHashMap.newKeySet();
    private final SharedAddresses shared = new SharedAddresses();
    private final AtomicLong periodsSinceChange = new AtomicLong();
    private List<String> lastMembers = List.of();
    private volatile @Nullable Vertx vertx;
    private volatile @Nullable RegistrationListener cache;
    private volatile @Nullable NodeInfo self;
    private volatile boolean ownsMember;

    /** A consumer of this member that the others should know. */
    private record Own(String address, RegistrationInfo consumer) {}

    CachingCluster(HazelcastInstance member) {
        super(member);
    }

    @Override
    public void init(Vertx owner) {
        super.init(owner);
        vertx = owner;
    }

    @Override
    public void registrationListener(RegistrationListener listener) {
        super.registrationListener(new RegistrationListener() {
            /** Called for every change of a consumer. */
            @Override
            public boolean wantsUpdatesFor(String address) {
                changed();
                return listener.wantsUpdatesFor(address);
            }

            @Override
            public void registrationsUpdated(RegistrationUpdateEvent event) {
                changed();
                updateCache(event.address(), event.registrations());
            }

            @Override
            public void registrationsLost() {
                changed();
                listener.registrationsLost();
            }
        });
        cache = listener;
    }

    @Override
    public void getRegistrations(String address, Completable<List<RegistrationInfo>> promise) {
        var known = consumers.computeIfAbsent(address, _ -> List.of());
        var found = read(address);
        if (known.isEmpty()) {
            found.map(all -> shared.choose(address, all)).onComplete(promise);
            return;
        }
        found.timeout(LOOKUP_MS, TimeUnit.MILLISECONDS).onComplete(inTime -> {
            promise.succeed(shared.choose(address, inTime.succeeded() ? inTime.result() : known));
            if (inTime.failed()) {
                var _ = found.onSuccess(late -> updateCache(address, late));
            }
        });
    }

    @Override
    public void avoidSilentMembers(String address) {
        if (shared.add(address)) {
            // Vert.x then looks the address up again.
            updateCache(address, List.of());
        }
    }

    @Override
    public long losses(String address) {
        return shared.losses(address);
    }

    /** Takes the ids of the members that are silent now. */
    void silent(Set<String> ids) {
        shared.silent(ids, this::updateCache);
    }

    /** A member keeps its address and port for as long as it lives. */
    @Override
    public void getNodeInfo(String member, Completable<NodeInfo> promise) {
        var known = members.get(member);
        if (known != null) {
            promise.succeed(known);
        } else {
            Future.<NodeInfo>future(found -> super.getNodeInfo(member, found))
                    .onSuccess(found -> members.put(member, found))
                    .onComplete(promise);
        }
    }

    @Override
    public void setNodeInfo(NodeInfo info, Completable<Void> promise) {
        self = info;
        repeated(() -> Future.<Void>future(done -> super.setNodeInfo(info, done))).onComplete(promise);
    }

    @Override
    public void addRegistration(String address, RegistrationInfo consumer, Completable<Void> promise) {
        if (!consumer.localOnly()) {
            own.add(new Own(address, consumer));
        }
        repeated(() -> Future.<Void>future(done -> super.addRegistration(address, consumer, done))).onComplete(promise);
    }

    @Override
    public void removeRegistration(String address, RegistrationInfo consumer, Completable<Void> promise) {
        own.remove(new Own(address, consumer));
        super.removeRegistration(address, consumer, promise);
    }

    /** Repeats a write that timed out. Writing the same value twice must do no harm. */
    static <T> Future<T> repeated(Supplier<Future<T>> write) {
        var written = write.get();
        for (int attempt = 1; attempt < WRITE_ATTEMPTS; attempt++) {
            written = written
                    .recover(cause -> cause instanceof OperationTimeoutException
                            ? write.get()
                            : Future.failedFuture(cause));
        }
        return written;
    }

    /** The member outlives a failed attempt to start Vert.x on it, and ends with the Vert.x instance that has started. */
    @Override
    public void leave(Completable<Void> promise) {
        if (!ownsMember) {
            promise.succeed();
            return;
        }
        Future.<Void>future(super::leave).eventually(() -> Objects.requireNonNull(vertx).executeBlocking(() -> {
            getHazelcastInstance().shutdown();
            return true;
        })).onComplete(promise);
    }

    /** Event loops call this. The inherited method takes a lock that {@link #memberRemoved} holds while it waits for other members. */
    @Override
    public @Nullable NodeInfo getNodeInfo() {
        return self;
    }

    /**
     * The inherited method takes that lock for every event, and then ignores all but this one. A merge would wait for the lock before it
     * begins, while {@link #memberRemoved} waits for the members that only the merge brings back.
     */
    @Override
    public void stateChanged(LifecycleEvent event) {
        if (event.getState() == LifecycleEvent.LifecycleState.MERGED) {
            super.stateChanged(event);
        }
    }

    /** Refreshes the copy from now on, until the Vert.x instance is closed. A lookup that fails leaves the copy as it is. */
    void joined() {
        ownsMember = true;
        var owner = Objects.requireNonNull(vertx);
        owner.setPeriodic(PERIOD_MS, _ -> {
            if (!isActive()) {
                return;
            }
            var present = getNodes();
            if (!refreshIsDue(present)) {
                return;
            }
            consumers.keySet().forEach(this::refresh);
            own.forEach(one -> refresh(one.address()));
            unlessRunning("self", () -> owner.executeBlocking(this::restoreNodeInfo, false).compose(done -> done));
            unlessRunning("addresses", () -> owner.executeBlocking(this::addresses, false)
                    .onSuccess(all -> all.stream()
                            .filter(address -> !consumers.containsKey(address))
                            .forEach(this::refresh)));
            members.keySet().retainAll(present);
            present.forEach(member -> unlessRunning("member " + member,
                    () -> Future.<NodeInfo>future(found -> getNodeInfo(member, found))));
        });
    }

    /** Call it once in each period, because it counts them. */
    private boolean refreshIsDue(List<String> present) {
        if (!present.equals(lastMembers) || !running.isEmpty()) {
            lastMembers = present;
            changed();
        }
        long periods = periodsSinceChange.getAndIncrement();
        return periods < BUSY_PERIODS || periods == LATE_PERIOD || periods % QUIET_PERIODS == 0;
    }

    private void changed() {
        periodsSinceChange.set(0);
    }

    /** All addresses that have a consumer. Blocks. */
    private Set<String> addresses() {
        return getHazelcastInstance().<String, Object>getMultiMap(MemberConfig.CONSUMERS).keySet();
    }

    private void refresh(String address) {
        unlessRunning("address " + address, () -> read(address).onSuccess(found -> updateCache(address, found))
                .compose(found -> Future.join(own.stream()
                        .filter(one -> one.address().equals(address) && !found.contains(one.consumer()))
                        .map(this::restore)
                        .toList())));
    }

    private Future<Void> restore(Own lost) {
        LOG.atWarn().addKeyValue("address", lost.address()).log("the mesh had lost a consumer; registering it again");
        return Future.<Void>future(done -> super.addRegistration(lost.address(), lost.consumer(), done))
                // The consumer may have ended meanwhile.
                .eventually(() -> own.contains(lost)
                        ? Future.<Void>succeededFuture()
                        : Future.<Void>future(done -> super.removeRegistration(lost.address(), lost.consumer(), done)));
    }

    /** Blocks, also because the inherited method takes the lock of {@link #memberRemoved}. */
    private Future<Void> restoreNodeInfo() {
        var info = self;
        if (info == null || getHazelcastInstance().getMap(MemberConfig.PORTS).containsKey(getNodeId())) {
            return Future.succeededFuture();
        }
        LOG.atWarn().log("the mesh had lost the port of this member; registering it again");
        return Future.future(done -> super.setNodeInfo(info, done));
    }

    private void updateCache(String address, List<RegistrationInfo> found) {
        Objects.requireNonNull(cache)
                .registrationsUpdated(new RegistrationUpdateEvent(address, shared.choose(address, found)));
    }

    /** A lookup that waits for a silent member holds one worker thread, and delays no other lookup. */
    private void unlessRunning(String name, Supplier<Future<?>> lookup) {
        if (running.add(name)) {
            lookup.get().onFailure(_ -> changed()).onComplete(_ -> running.remove(name));
        }
    }

    private Future<List<RegistrationInfo>> read(String address) {
        return Future.<List<RegistrationInfo>>future(found -> super.getRegistrations(address, found))
                .onSuccess(found -> consumers.put(address, found));
    }
}
