package io.claudeflow.swarm.local.kubelet;

import io.claudeflow.swarm.kit.app.ServiceVerticle;
import io.claudeflow.swarm.kit.app.StartupSteps;
import io.claudeflow.swarm.kit.config.Environment;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The service in the pods of these tests: reports its environment, files and names over HTTP, and ends on request. It listens on port
 * 8080 of {@code POD_IP}, and is ready after {@code READY_AFTER_MS}; with {@code EXIT_AT_ONCE} it ends at once with that exit code.
 */
public final class EchoVerticle extends ServiceVerticle {
    private static final Logger LOG = LoggerFactory.getLogger(EchoVerticle.class);
    static final int PORT = 8080;

    private final Environment environment;
    private @Nullable HttpServer server;

    EchoVerticle(Environment environment) {
        super("echo", environment);
        this.environment = environment;
    }

    @Override
    protected void wire(Environment ignored, StartupSteps steps) {
        var name = environment.variables().getOrDefault("NAME", "nobody");
        LOG.atInfo().log("hello from " + name);
        var code = environment.variables().get("EXIT_AT_ONCE");
        if ("0".equals(code)) {
            complete();
        } else if (code != null) {
            throw new IllegalStateException(name + " was told to fail");
        } else {
            steps.step("http", this::listen, _ -> {
                LOG.atInfo().log("goodbye from " + name);
                return Objects.requireNonNull(server).close();
            });
        }
    }

    private Future<Void> listen() {
        long delay = Long.parseLong(environment.variables().getOrDefault("READY_AFTER_MS", "0"));
        var http = vertx.createHttpServer().requestHandler(this::answer);
        server = http;
        return http.listen(PORT, environment.variables().getOrDefault("POD_IP", "127.0.0.1"))
                .compose(_ -> delay == 0 ? Future.succeededFuture() : vertx.timer(delay, TimeUnit.MILLISECONDS))
                .mapEmpty();
    }

    private void answer(HttpServerRequest request) {
        var argument = request.getParam("q", "");
        switch (String.valueOf(request.path())) {
            case "/env" -> end(request, environment.variables().getOrDefault(argument, "(unset)"));
            case "/file" -> end(request, file(argument));
            case "/write" -> end(request, write(argument));
            case "/names" -> vertx.executeBlocking(() -> names(argument))
                    .onComplete(names -> end(request,
                            names.succeeded() ? names.result() : "unknown"));
            case "/log" -> {
                LOG.atInfo().log(argument);
                end(request, "logged");
            }
            // Ends only after the answer has been sent.
            case "/end" -> request.response().end("ending").onComplete(_ -> complete());
            case "/fail" -> request.response()
                    .end("failing")
                    .onComplete(_ -> fail(new IllegalStateException("told to fail")));
            case "/pid" -> end(request, Long.toString(ProcessHandle.current().pid()));
            default -> request.response()
                    .setStatusCode(health().ready() ? 200 : 503)
                    .end()
                    .onFailure(cause -> LOG.atDebug().setCause(cause).log("not answered"));
        }
    }

    private static void end(HttpServerRequest request, String text) {
        request.response().end(text).onFailure(cause -> LOG.atDebug().setCause(cause).log("not answered"));
    }

    private String file(String path) {
        try {
            return Files.readString(environment.path(path));
        } catch (IOException e) {
            return "(" + e.getClass().getSimpleName() + ")";
        }
    }

    /** The argument is a path and its new content, separated by a colon. */
    private String write(String argument) {
        int colon = argument.indexOf(':');
        try {
            Files.writeString(environment.path(argument.substring(0, colon)), argument.substring(colon + 1));
            return "written";
        } catch (IOException e) {
            return "(" + e.getClass().getSimpleName() + ")";
        }
    }

    private static String names(String name) throws UnknownHostException {
        return Arrays.stream(InetAddress.getAllByName(name))
                .map(InetAddress::getHostAddress)
                .collect(Collectors.joining(","));
    }
}
