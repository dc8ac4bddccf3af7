package io.claudeflow.swarm.kit.app;

import io.claudeflow.swarm.kit.cluster.ClusterConfig;
import io.claudeflow.swarm.kit.cluster.MeshVertx;
import io.claudeflow.swarm.kit.config.ConfigException;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.log.Logging;
import io.claudeflow.swarm.kit.names.DnsCaching;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Runs a service as a process, from its start to the exit code. A {@code Main} is
 * {@code System.exit(ServiceRunner.run(new HivemindVerticle(Environment.of(System.getenv()))))}.
 */
public final class ServiceRunner {
    /** The work is done, or the service was asked to stop. */
    public static final int OK = 0;
    /** The service did not start. */
    public static final int NOT_STARTED = 1;
    /** The configuration is wrong. */
    public static final int MISCONFIGURED = 2;
    /** The service failed after its start. */
    public static final int FAILED = 70;

    /** How long a service may take to stop. */
    public static final String STOP_DEADLINE = "SWARM_STOP_DEADLINE";

    private static final Logger LOG = LoggerFactory.getLogger(ServiceRunner.class);
    private static final Duration ANSWER = Duration.ofSeconds(1);
    private static final Duration CLOSE = Duration.ofSeconds(5);
    /**
     * The longest time from a signal to the end of the process, unless {@value #STOP_DEADLINE} is set. A pod needs a longer grace period.
     */
    public static final Duration MAX_SHUTDOWN_TIME = ServiceVerticle.STOP.plus(ANSWER).plus(CLOSE);

    private final String service;
    private final ServiceVerticle verticle;
    private final CompletableFuture<Ending> ending = new CompletableFuture<>();
    private volatile @Nullable Vertx vertx;

    private ServiceRunner(ServiceVerticle verticle) {
        this.service = verticle.name();
        this.verticle = verticle;
    }

    /**
     * Deploys the service on a new Vert.x instance, and blocks until it has ended and has been stopped. The instance joins the mesh that
     * {@value ClusterConfig#MESH} names, if there is one. SIGTERM and SIGINT stop the service within {@value #STOP_DEADLINE} (default 20s).
     * Messages for users go to standard error.
     *
     * @return the exit code of the process: {@link #OK}, {@link #NOT_STARTED}, {@link #MISCONFIGURED} or {@link #FAILED}
     */
    public static int run(ServiceVerticle verticle) {
        prepareJvm();
        return new ServiceRunner(verticle).run();
    }

    /** Must run before the first DNS lookup. Makes Vert.x use the resolver of the JVM. */
    private static void prepareJvm() {
        DnsCaching.anew();
        System.setProperty("vertx.disableDnsResolver", "true");
    }

    private int run() {
        try (var _ = Signals.on(signal -> end(OK, () -> info().addKeyValue("signal", signal).log("stopping")))) {
            var config = Config.of(verticle.environment());
            Logging.start(config.levels());
            long begin = System.nanoTime();
            start(config)
                    .onComplete(_ -> info().addKeyValue("ms", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin))
                            .log("service started"), this::notStarted);
            ending.join().report().run();
            stop(config.stopDeadline());
        } catch (ConfigException e) {
            notStarted(e);
            ending.join().report().run();
        }
        return ending.join().code();
    }

    private Future<String> start(Config config) {
        var opened = config.cluster().map(cluster -> MeshVertx.clustered(cluster).map(mesh -> {
            mesh.lost().onFailure(this::failed);
            return mesh.vertx();
        })).orElseGet(() -> Future.succeededFuture(MeshVertx.alone()));
        verticle.ended().onComplete(_ -> end(OK, () -> info().log("work is done")), this::failed);
        return opened.compose(made -> {
            vertx = made;
            return made.deployVerticle(verticle);
        });
    }

    private void notStarted(Throwable cause) {
        if (cause instanceof ConfigException wrong) {
            end(MISCONFIGURED, () -> wrong.problems().forEach(problem -> System.err.println(service + ": " + problem)));
        } else {
            end(NOT_STARTED, () -> System.err.println(service + ": could not start: " + sentence(cause)));
        }
    }

    private void failed(Throwable cause) {
        end(FAILED, () -> System.err.println(service + ": cannot go on: " + sentence(cause)));
    }

    /** The first reason to end determines the exit code, and the main thread reports it. Any thread. */
    private void end(int code, Runnable report) {
        ending.complete(new Ending(code, report));
    }

    private record Ending(int code, Runnable report) {}

    private LoggingEventBuilder info() {
        return LOG.atInfo().addKeyValue("service", service);
    }

    /** The error message for users. Causes other than SwarmException are internal errors, so their stack trace is logged as an error. */
    private String sentence(Throwable cause) {
        var root = cause;
        while (root.getCause() != null && !(root instanceof SwarmException)) {
            root = root.getCause();
        }
        boolean ours = root instanceof SwarmException;
        LOG.atLevel(ours ? org.slf4j.event.Level.DEBUG : org.slf4j.event.Level.ERROR)
                .addKeyValue("service", service)
                .setCause(cause)
                .log("service failed");
        var message = cause.getMessage();
        return message == null || message.isBlank() ? cause.getClass().getSimpleName() : message;
    }

    private void stop(Duration deadline) {
        var running = vertx;
        if (running == null) {
            return;
        }
        await(verticle.shutdown(deadline), deadline.plus(ANSWER), "service did not stop in time");
        await(running.close(), CLOSE, "Vert.x did not close in time");
    }

    private void await(Future<Void> future, Duration limit, String complaint) {
        try {
            future.await(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (Exception e) {
            LOG.atWarn().addKeyValue("service", service).addKeyValue("limit", limit).setCause(e).log(complaint);
        }
    }

    /** The runner's own settings. */
    private record Config(Optional<ClusterConfig> cluster, Duration stopDeadline, Map<String, String> levels) {
        static Config of(Environment environment) {
            var settings = Settings.of(environment.variables());
            var deadline = settings.duration(STOP_DEADLINE, ServiceVerticle.STOP);
            var levels = settings.optional(Logging.LEVELS, Map.<String, String>of(), Logging::parse);
            Optional<ClusterConfig> cluster = Optional.empty();
            try {
                cluster = ClusterConfig.from(environment);
            } catch (ConfigException e) {
                e.problems().forEach(settings::problem);
            }
            settings.check();
            return new Config(cluster, deadline, levels);
        }
    }
}
