package io.claudeflow.swarm.kit.cluster;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.metrics.ProcessMeters;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Vert.x instance that is a member of a mesh.
 *
 * <p>After a split, the members of the smaller half join the larger one again, and vertx-hazelcast registers their consumers again.
 * {@link #lost} reports when a member cannot rejoin. Known limitation: if a member of the smaller half dies soon after it has rejoined, its
 * old registration may remain, and requests to it then fail only after their deadline instead of at once.
 */
public final class MeshVertx {
    private static final Logger LOG = LoggerFactory.getLogger(MeshVertx.class);
    /** A longer attempt would delay the first messages after a repair of the network. The handshake of a slow member has its own limit. */
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;
    /** Vert.x logs the stack of an event loop that has been blocked for 2 s. By default it checks that every second. */
    private static final long BLOCKED_THREAD_CHECK_MILLIS = 3_000;

    private final Vertx vertx;
    private final Future<Void> lost;

    private MeshVertx(Vertx vertx, Future<Void> lost) {
        this.vertx = vertx;
        this.lost = lost;
    }

    /**
     * Joins the mesh, or creates it if no seed answers. Fails with {@link ErrorCode#UNAVAILABLE} if a port is in use or a certificate
     * cannot be read. Closing the Vert.x instance leaves the mesh.
     */
    public static Future<MeshVertx> clustered(ClusterConfig config) {
        return startMember(config)
                .compose(member -> CachingCluster.repeated(() -> on(member, config))
                        .onFailure(_ -> Thread.ofPlatform().start(member::shutdown)))
                .recover(cause -> Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE,
                        "cannot become a member of mesh " + config.mesh() + " on " + config.address() + " (ports "
                                + config.busPort() + " and " + config.memberPort() + "): " + cause.getMessage(),
                        cause)));
    }

    /** Starting blocks, and there is no Vert.x instance with workers yet. */
    private static Future<HazelcastInstance> startMember(ClusterConfig config) {
        return Future.future(started -> Thread.ofPlatform()
                .name("join " + config.mesh())
                .uncaughtExceptionHandler((_, cause) -> started.tryFail(cause))
                .start(() -> {
                    var member = Hazelcast.newHazelcastInstance(MemberConfig.of(config));
                    MemberTimers.slowDown(member);
                    started.complete(member);
                }));
    }

    /** Vert.x registers a listener with every member, one after the other, and fails if one of them is too busy to answer in time. */
    private static Future<MeshVertx> on(HazelcastInstance member, ClusterConfig config) {
        var manager = new CachingCluster(member);
        return ProcessMeters.measured(options().setEventBusOptions(bus(config)))
                .withClusterManager(manager)
                .buildClustered()
                .compose(vertx -> BusInternals.follow(vertx, config.certificates()).map(vertx))
                .map(vertx -> {
                    manager.joined();
                    new SilentMembers(vertx, manager, config.busPort()).start();
                    vertx.exceptionHandler(MeshVertx::unhandled);
                    return new MeshVertx(vertx, watch(manager, config));
                });
    }

    /**
     * When a message is written to a member whose connection has just closed, Vert.x 5.2 throws "Promise already completed", because
     * {@code SendContext.tryFail} always returns false. The bus may lose messages, and the next one opens a new connection.
     */
    private static void unhandled(Throwable cause) {
        var frames = cause.getStackTrace();
        if (cause instanceof IllegalStateException && frames.length > 0 && frames[0].getMethodName().equals("fail")
                && Stream.of(frames)
                        .anyMatch(frame -> frame.getClassName().endsWith(".clustered.OutboundConnection"))) {
            LOG.atWarn().log("a message was not sent, because the connection to its member has closed");
        } else {
            LOG.atError().setCause(cause).log("Unhandled exception");
        }
    }

    /** A Vert.x instance without a mesh. */
    public static Vertx alone() {
        return ProcessMeters.measured(options()).build();
    }

    public Vertx vertx() {
        return vertx;
    }

    /** Fails when the member has left the mesh and cannot rejoin; then only a restart helps. */
    public Future<Void> lost() {
        return lost;
    }

    /**
     * Disables the cache folder in the temporary directory: pods have read-only root file systems, and no files are served from the class
     * path.
     */
    private static VertxOptions options() {
        return new VertxOptions().setBlockedThreadCheckInterval(BLOCKED_THREAD_CHECK_MILLIS)
                .setFileSystemOptions(
                        new FileSystemOptions().setClassPathResolvingEnabled(false).setFileCachingEnabled(false));
    }

    private static EventBusOptions bus(ClusterConfig config) {
        long patience = MemberConfig.HEARTBEAT_TIMEOUT.toMillis();
        var options = new EventBusOptions().setHost(config.address())
                .setPort(config.busPort())
                .setClusterPingInterval(10_000)
                .setClusterPingReplyInterval(patience)
                .setConnectTimeout(CONNECT_TIMEOUT_MILLIS)
                .setTcpKeepAlive(true)
                .setReconnectAttempts(0);
        var certificates = config.certificates();
        return certificates.present()
                ? options.setSsl(true)
                        .setSslEngineOptions(Certificates.engine())
                        .setSslHandshakeTimeout(MemberConfig.HEARTBEAT_TIMEOUT.toSeconds())
                        .setKeyCertOptions(certificates.files())
                        .setTrustOptions(certificates.trust())
                        .setClientAuth(ClientAuth.REQUIRED)
                : options;
    }

    private static Future<Void> watch(HazelcastClusterManager manager, ClusterConfig config) {
        Promise<Void> lost = Promise.promise();
        manager.getHazelcastInstance().getLifecycleService().addLifecycleListener(event -> {
            if (event.getState() == LifecycleState.MERGED) {
                LOG.atWarn().addKeyValue("mesh", config.mesh()).log("joined the mesh again after a split");
            } else if (manager.isActive() && (event.getState() == LifecycleState.MERGE_FAILED
                    || event.getState() == LifecycleState.SHUTDOWN)) {
                lost.tryFail(new SwarmException(ErrorCode.UNAVAILABLE, "this member fell out of mesh " + config.mesh()
                        + " and could not join it again; it has to be restarted"));
            }
        });
        return lost.future();
    }
}
