package io.claudeflow.swarm.local.kubelet;

import io.claudeflow.swarm.kit.cluster.ClusterConfig;
import io.claudeflow.swarm.kit.metrics.ProcessMeters;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.internal.VertxInternal;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The Vert.x instances for applications in this JVM. Applications of the same mesh share an instance, and so a local event bus, as if they
 * were clustered; all other applications share another one. Created on first use, and closed with the last user. Thread-safe.
 */
final class LocalVertx {
    private static final int MIN_EVENT_LOOPS = 2;
    private static final int WORKERS = 8;

    private final Map<String, Shared> shared = new HashMap<>();

    /** Returns the instance for that environment; has to be returned with {@link #release}. */
    synchronized Vertx acquire(Map<String, String> environment) {
        var entry = shared.computeIfAbsent(environment.getOrDefault(ClusterConfig.MESH, ""), _ -> new Shared(create()));
        entry.users++;
        return entry.vertx;
    }

    synchronized Future<Void> release(Map<String, String> environment) {
        var mesh = environment.getOrDefault(ClusterConfig.MESH, "");
        var entry = shared.get(mesh);
        if (entry == null || --entry.users > 0) {
            return Future.succeededFuture();
        }
        shared.remove(mesh);
        return entry.vertx.close();
    }

    /**
    * Completes when the ports of the servers that were closed before are free. Java closes a listening socket only at the next turn of its
    * selector, so a container that restarted at once could fail to bind its port.
    */
    static Future<Void> portsReleased(Vertx vertx) {
        var acceptor = ((VertxInternal) vertx).acceptorEventLoopGroup();
        // The first task may still run in the same turn as the closing.
        return Future.future(released -> acceptor.execute(() -> {
            var _ = acceptor.schedule(() -> released.complete(), 1, TimeUnit.MILLISECONDS);
        }));
    }

    private static Vertx create() {
        int loops = Math.max(MIN_EVENT_LOOPS, Runtime.getRuntime().availableProcessors());
        var vertx = ProcessMeters.measured(new VertxOptions().setEventLoopPoolSize(loops)
                .setWorkerPoolSize(WORKERS)
                .setFileSystemOptions(
                        new FileSystemOptions().setClassPathResolvingEnabled(false).setFileCachingEnabled(false)))
                .build();
        // A thread inherits the class loader of the thread that starts it. If a pod's thread was the first to use an event loop, everything
        // that Netty logs on that loop would go to this pod's log.
        for (int i = 0; i < loops; i++) {
            ((VertxInternal) vertx).createEventLoopContext().runOnContext(_ -> {});
        }
        return vertx;
    }

    private static final class Shared {
        private final Vertx vertx;
        private int users;

        Shared(Vertx vertx) {
            this.vertx = vertx;
        }
    }
}
