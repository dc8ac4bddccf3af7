package io.claudeflow.swarm.cli.console;

import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.Servers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** What the console and the proxy share: a server that only programs of this machine reach, and threads for the clients, which block. */
final class Loopback {
    private static final String ADDRESS = "127.0.0.1";
    /** Any port is accepted, so that {@code ssh -L} works. Other names would allow DNS rebinding. */
    private static final Pattern HOST = Pattern.compile("(127\\.0\\.0\\.1|localhost)(:\\d+)?");
    private static final int HIGHEST_PORT = 65_535;

    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1)
            .setFileSystemOptions(new FileSystemOptions().setClassPathResolvingEnabled(false)));

    Vertx vertx() {
        return vertx;
    }

    /** Completes with its URL. With port 0, it takes any free one. */
    Future<String> listen(Router router, int port, String name) {
        Usage.require(port >= 0 && port <= HIGHEST_PORT, "--port has to be from 1 to " + HIGHEST_PORT);
        var server = vertx.createHttpServer(new HttpServerOptions().setHttp2ClearTextEnabled(false));
        return Servers.listen(server.requestHandler(router), ADDRESS, port, name)
                .map(listening -> "http://" + ADDRESS + ":" + listening.actualPort());
    }

    /** Refuses the requests of other web pages. */
    static void guard(RoutingContext routing) {
        var host = String.valueOf(routing.request().getHeader("Host"));
        var origin = routing.request().getHeader("Origin");
        if (!HOST.matcher(host).matches() || origin != null && !origin.equals("http://" + host)) {
            throw new SwarmException(ErrorCode.FORBIDDEN,
                    "this server answers only at " + ADDRESS + ", and not to other web pages");
        }
        routing.next();
    }

    /** Does the work for a request on a virtual thread, which is interrupted if the client goes away. */
    <T> Future<T> blocking(RoutingContext routing, Callable<T> work) {
        var result = new CompletableFuture<T>();
        var thread = Thread.startVirtualThread(() -> {
            try {
                result.complete(work.call());
            } catch (Exception e) {
                result.completeExceptionally(e);
            }
        });
        routing.addEndHandler(end -> {
            if (end.failed()) {
                thread.interrupt();
            }
        });
        return Future.fromCompletionStage(result, vertx.getOrCreateContext());
    }
}
