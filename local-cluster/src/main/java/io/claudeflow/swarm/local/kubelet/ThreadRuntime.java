package io.claudeflow.swarm.local.kubelet;

import io.claudeflow.swarm.kit.app.Health;
import io.claudeflow.swarm.kit.app.ServiceRunner;
import io.claudeflow.swarm.kit.app.ServiceVerticle;
import io.claudeflow.swarm.kit.capacity.PodHeap;
import io.claudeflow.swarm.kit.config.ConfigException;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.TimeoutScale;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.time.LeaseClock;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.HashMap;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs containers as verticles in this JVM. Killing means a shutdown with a deadline of zero; a verticle that does not end then is abandoned and reported as killed.
 */
final class ThreadRuntime implements ContainerRuntime {
    private static final Logger LOG = LoggerFactory.getLogger(ThreadRuntime.class);
    private static final Duration LETTING_GO = Duration.ofSeconds(1);
    /** Pods of one process cannot lose each other. */
    private static final String TIMEOUT_SCALE = "5";
    /** Few pods use much of their share, so the shares add up to more than the heap. The pods also watch the heap as a whole. */
    private static final String HEAP_PERCENT = "40";

    private final LocalVertx instances = new LocalVertx();
    private final ContainerRuntime programs;

    /** @param programs the runtime for images that are no verticles */
    ThreadRuntime(ContainerRuntime programs) {
        this.programs = programs;
    }

    @Override
    public RunningContainer start(Start start, Consumer<Exit> onExit) {
        return switch (start.image()) {
            case Image.Program program -> programs.start(start.with(program.threadArguments()), onExit);
            case Image.Service service -> deploy(start, service, onExit);
        };
    }

    private RunningContainer deploy(Start start, Image.Service service, Consumer<Exit> onExit) {
        if (!start.arguments().isEmpty()) {
            throw new SwarmException(ErrorCode.INVALID,
                    "args cannot be given to an application in this JVM: use variables, or --isolation process");
        }
        var vertx = instances.acquire(start.environment());
        var variables = new HashMap<>(start.environment());
        variables.putIfAbsent(TimeoutScale.VARIABLE, TIMEOUT_SCALE);
        variables.putIfAbsent(LeaseClock.VARIABLE, "true");
        variables.putIfAbsent(PodHeap.VARIABLE, HEAP_PERCENT);
        var verticle = service.verticle().apply(new Environment(variables, start.mountRoot()));
        var container = new Deployed(verticle, vertx, exit -> ended(start, exit, onExit));
        var loader = new PodClassLoader(ThreadRuntime.class.getClassLoader(), start.log());
        vertx.deployVerticle(verticle, new DeploymentOptions().setClassLoader(loader))
                .onFailure(cause -> container.end(
                        failed(cause instanceof ConfigException
                                ? ServiceRunner.MISCONFIGURED
                                : ServiceRunner.NOT_STARTED, cause),
                        Duration.ZERO));
        verticle.ended()
                .onComplete(_ -> container.end(Exit.of(0), Duration.ZERO),
                        cause -> container.end(failed(ServiceRunner.FAILED, cause), Duration.ZERO));
        return container;
    }

    private static Exit failed(int code, Throwable cause) {
        return Exit.of(code, String.valueOf(cause.getMessage()));
    }

    /**
     * Runs on a new thread, because the event loop may be closed with the verticle; and the thread does not belong to the pod any more.
     */
    private void ended(Start start, Exit exit, Consumer<Exit> onExit) {
        if (exit.code() != 0 && !exit.message().isEmpty()) {
            start.log().write("stderr", exit.message());
        }
        Thread.ofVirtual().name("end " + start.name()).inheritInheritableThreadLocals(false).start(() -> {
            onExit.accept(exit);
            instances.release(start.environment())
                    .onFailure(cause -> LOG.atWarn()
                            .addKeyValue("container", start.name())
                            .setCause(cause)
                            .log("Vert.x not closed"));
        });
    }

    /** A verticle as a container. The first reason to end it determines the exit, unless it is killed and does not end. */
    private static final class Deployed implements RunningContainer {
        private final ServiceVerticle verticle;
        private final Vertx vertx;
        private final AtomicBoolean ending = new AtomicBoolean();
        private final Promise<Exit> exited = Promise.promise();

        Deployed(ServiceVerticle verticle, Vertx vertx, Consumer<Exit> onExit) {
            this.verticle = verticle;
            this.vertx = vertx;
            var _ = exited.future().onSuccess(onExit::accept);
        }

        @Override
        public void terminate(Duration grace) {
            end(Exit.of(0), grace);
        }

        @Override
        public void kill() {
            end(Exit.of(Exit.KILLED), Duration.ZERO);
            vertx.timer(LETTING_GO.toMillis()).onComplete(_ -> exited.tryComplete(Exit.of(Exit.KILLED)));
        }

        void end(Exit exit, Duration deadline) {
            if (ending.compareAndSet(false, true)) {
                verticle.shutdown(deadline)
                        .eventually(() -> LocalVertx.portsReleased(vertx))
                        .onComplete(_ -> exited.tryComplete(exit));
            }
        }

        @Override
        public Optional<Health> health() {
            return Optional.of(verticle.health());
        }
    }
}
