package io.claudeflow.swarm.agent.session;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.internal.VertxInternal;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The event loop on which the agents of this process keep their connections and leases. It belongs to a Vert.x instance of its own, so
 * that reading a token or resolving a name does not wait behind the work of steps either. It ends with the process.
 */
final class SessionLoop {
    private static final int WORKERS = 2;
    /** Each check wakes an idle process. */
    private static final long BLOCKED_CHECK_MILLIS = 30_000;

    private static @Nullable VertxInternal vertx;

    private SessionLoop() {}

    private static VertxInternal create() {
        return (VertxInternal) Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1)
                .setWorkerPoolSize(WORKERS)
                .setInternalBlockingPoolSize(WORKERS)
                .setUseDaemonThread(true)
                .setBlockedThreadCheckInterval(BLOCKED_CHECK_MILLIS)
                .setFileSystemOptions(
                        new FileSystemOptions().setClassPathResolvingEnabled(false).setFileCachingEnabled(false)));
    }

    /** A context on that loop. It has the caller's class loader, by which a local swarm tells the logs of its pods apart. */
    static synchronized Context newContext() {
        if (vertx == null) {
            // Vert.x warns of an instance that is created on the event loop of another one.
            vertx = CompletableFuture.supplyAsync(SessionLoop::create, Thread.ofPlatform()::start).join();
        }
        return vertx.createEventLoopContext();
    }
}
