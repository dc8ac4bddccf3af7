package io.claudeflow.swarm.local.kubelet;

import io.claudeflow.swarm.kit.app.Application;
import io.claudeflow.swarm.kit.app.ApplicationFactory;
import io.claudeflow.swarm.kit.app.Health;
import io.claudeflow.swarm.kit.app.ServiceRunner;
import io.claudeflow.swarm.kit.config.ConfigException;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.TimeoutScale;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs containers as applications in this JVM, each as a Vert.x deployment. Killing means stopping with a deadline of zero and undeploying;
 * an application that does not end then is abandoned and reported as killed.
 */
final class ThreadRuntime implements ContainerRuntime {
    private static final Logger LOG = LoggerFactory.getLogger(ThreadRuntime.class);
    private static final Duration LETTING_GO = Duration.ofSeconds(1);
    /** Pods of one process cannot lose each other. */
    private static final String TIMEOUT_SCALE = "5";

    private final LocalVertx instances = new LocalVertx();
    private final ContainerRuntime programs;

    /** @param programs the runtime for images that are no applications */
    ThreadRuntime(ContainerRuntime programs) {
        this.programs = programs;
    }

    @Override
    public RunningContainer start(Start start, Consumer<Exit> onExit) {
        return switch (start.image()) {
            case Image.Program program -> programs.start(start.with(program.threadArguments()), onExit);
            case Image.Service service -> start(start, service.factory(), onExit);
        };
    }

    private RunningContainer start(Start start, ApplicationFactory factory, Consumer<Exit> onExit) {
        if (!start.arguments().isEmpty()) {
            throw new SwarmException(ErrorCode.INVALID,
                    "args cannot be given to an application in this JVM: use variables, or --isolation process");
        }
        var vertx = instances.acquire(start.environment());
        var verticle = new PodVerticle(start, factory, vertx, exit -> ended(start, exit, onExit));
        var loader = new PodClassLoader(ThreadRuntime.class.getClassLoader(), start.log());
        vertx.deployVerticle(verticle, new DeploymentOptions().setClassLoader(loader))
                .onFailure(verticle::startFailed);
        return verticle;
    }

    /**
     * Runs on a new thread, because the event loop may be closed with the application; and the thread does not belong to the pod any more.
     */
    private void ended(Start start, Exit exit, Consumer<Exit> onExit) {
        Thread.ofVirtual().name("end " + start.name()).inheritInheritableThreadLocals(false).start(() -> {
            onExit.accept(exit);
            instances.release(start.environment())
                    .onFailure(cause -> LOG.atWarn()
                            .addKeyValue("container", start.name())
                            .setCause(cause)
                            .log("Vert.x not closed"));
        });
    }

    @Override
    public void close(Duration deadline) {
        // Each instance was closed with its last pod.
    }

    /** The application's deployment. */
    private static final class PodVerticle extends VerticleBase implements RunningContainer {
        private final Start start;
        private final ApplicationFactory factory;
        private final Vertx owner;
        private final Consumer<Exit> onExit;
        private final AtomicBoolean told = new AtomicBoolean();
        private volatile @Nullable Application application;
        private volatile Duration deadline = Duration.ZERO;
        /** The exit to report, set when a stop or kill is requested. */
        private volatile @Nullable Exit ending;
        private @Nullable Future<Void> undeployed;

        PodVerticle(Start start, ApplicationFactory factory, Vertx owner, Consumer<Exit> onExit) {
            this.start = start;
            this.factory = factory;
            this.owner = owner;
            this.onExit = onExit;
        }

        @Override
        public Future<?> start() {
            if (ending != null) {
                return Future.failedFuture(new IllegalStateException("ended before it started"));
            }
            var made = factory.create(new Environment(withTimeoutScale(start.environment()), start.mountRoot()), owner);
            application = made;
            made.ended().onFailure(cause -> end(Exit.of(ServiceRunner.FAILED, String.valueOf(cause.getMessage()))));
            // A failed start also completes the application's end, but is not a successful exit.
            return made.start().onSuccess(_ -> made.ended().onComplete(ended -> {
                if (ended.succeeded()) {
                    end(Exit.of(0));
                }
            }));
        }

        private static Map<String, String> withTimeoutScale(Map<String, String> environment) {
            var variables = new HashMap<>(environment);
            variables.putIfAbsent(TimeoutScale.VARIABLE, TIMEOUT_SCALE);
            return variables;
        }

        @Override
        public Future<?> stop() {
            var running = application;
            return running == null ? Future.succeededFuture() : running.stop(deadline);
        }

        void startFailed(Throwable cause) {
            var asked = ending;
            tell(asked != null
                    ? asked
                    : Exit.of(
                            cause instanceof ConfigException ? ServiceRunner.MISCONFIGURED : ServiceRunner.NOT_STARTED,
                            String.valueOf(cause.getMessage())));
        }

        @Override
        public void terminate(Duration grace) {
            deadline = grace;
            end(Exit.of(0));
        }

        @Override
        public void kill() {
            deadline = Duration.ZERO;
            end(Exit.of(Exit.KILLED));
            owner.timer(LETTING_GO.toMillis(), TimeUnit.MILLISECONDS).onComplete(_ -> tell(Exit.of(Exit.KILLED)));
        }

        /** Stops the application and undeploys it; the exit is reported after both. */
        private synchronized void end(Exit exit) {
            if (ending == null) {
                ending = exit;
            }
            var on = context;
            if (on == null) {
                return;
            }
            on.runOnContext(_ -> {
                var running = application;
                var stopped = running == null ? Future.<Void>succeededFuture() : running.stop(deadline);
                // A deployment that is still starting fails by itself once its application has stopped.
                stopped.transform(_ -> undeploy(on.deploymentID())).onComplete(_ -> tell(exit));
            });
        }

        /** Undeploys only once, because a stopped application also reports its end, which leads here again. */
        private synchronized Future<Void> undeploy(String deployment) {
            var running = undeployed;
            if (running == null) {
                running = owner.undeploy(deployment);
                undeployed = running;
            }
            return running;
        }

        private void tell(Exit exit) {
            if (told.compareAndSet(false, true)) {
                if (exit.code() != 0 && !exit.message().isEmpty()) {
                    start.log().write("stderr", exit.message());
                }
                onExit.accept(exit);
            }
        }

        @Override
        public Optional<Health> health() {
            var running = application;
            return Optional.of(running == null ? new Health(true, false, Map.of()) : running.health());
        }
    }
}
