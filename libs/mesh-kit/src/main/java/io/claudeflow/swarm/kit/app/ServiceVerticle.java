package io.claudeflow.swarm.kit.app;

import io.claudeflow.swarm.kit.config.Environment;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The composition root of a service. It is deployed in the same way by its {@code Main}, by the local kubelet and by tests. The deployment
 * completes when the service serves requests. If it fails, nothing keeps running; wrong settings fail it with a
 * {@link io.claudeflow.swarm.kit.config.ConfigException}.
 *
 * <p>An instance is deployed once. Its public methods may be called on any thread.
 */
public abstract class ServiceVerticle extends VerticleBase {
    /** With this variable, a service ends successfully without doing anything. The operator checks with it that a new image starts. */
    public static final String TRIAL = "SWARM_TRIAL";
    /** The time to stop, unless {@link #shutdown} names another. */
    static final Duration STOP = Duration.ofSeconds(20);
    /**
     * How long a shutdown waits for abandoned steps to release their ports. Vert.x lets a new server share the socket of one that is still
     * closing, so a service that was deployed again too early would be ready without listening.
     */
    private static final Duration RELEASE = Duration.ofSeconds(1);

    private final String name;
    private final Environment environment;
    private final Promise<StartupSteps> wired = Promise.promise();
    private final Promise<Void> started = Promise.promise();
    private final Promise<Void> ended = Promise.promise();
    private final AtomicBoolean shuttingDown = new AtomicBoolean();
    private final Promise<Void> undeployed = Promise.promise();
    private volatile @Nullable Throwable failure;

    /** @param name the service's name in logs and messages */
    protected ServiceVerticle(String name, Environment environment) {
        this.name = name;
        this.environment = environment;
    }

    /** Reads the settings, connects the parts of the service and adds a step for each. Starts nothing; runs on the verticle's context. */
    protected abstract void wire(Environment environment, StartupSteps steps);

    /** Called on the verticle's context before the steps are stopped, also while one of them is still starting. */
    protected void stopping() {}

    @Override
    public final Future<?> start() {
        var steps = new StartupSteps(vertx, name);
        try {
            if (environment.variables().containsKey(TRIAL)) {
                complete();
            } else {
                wire(environment, steps);
            }
            steps.start().onComplete(_ -> started.tryComplete(), started::tryFail);
        } catch (RuntimeException e) {
            started.tryFail(e);
        }
        wired.complete(steps);
        return started.future();
    }

    @Override
    public final Future<?> stop() {
        return wired.future().compose(steps -> stop(steps, STOP));
    }

    private Future<Void> stop(StartupSteps steps, Duration deadline) {
        stopping();
        return steps.stop(deadline).andThen(_ -> ended.tryComplete());
    }

    /**
     * Undeploys the service with a deadline. Unlike {@link Vertx#undeploy}, it also ends a start that is in progress, and keeps child
     * verticles running until their step is stopped. A second call has no further effect.
     *
     * @param deadline steps that have not stopped by then are abandoned; zero kills the service, so that nothing is handed over or flushed
     */
    public final Future<Void> shutdown(Duration deadline) {
        if (shuttingDown.compareAndSet(false, true)) {
            var _ = wired.future()
                    .onSuccess(steps -> context.runOnContext(_ -> stop(steps, deadline).compose(_ -> undeploy())
                            .eventually(() -> steps.released(RELEASE))
                            .onComplete(undeployed)));
        }
        return undeployed.future();
    }

    /** Vert.x releases the resources of a failed deployment by itself. */
    private Future<Void> undeploy() {
        started.tryFail(new IllegalStateException(name + " was stopped while it started"));
        return vertx.deploymentIDs().contains(deploymentID())
                ? vertx.undeploy(deploymentID())
                : Future.succeededFuture();
    }

    /**
     * Succeeds when the service's work is done or it was stopped, and fails when it cannot continue. Whoever deployed it then calls
     * {@link #shutdown}. A failed start is reported by the deployment instead.
     */
    public final Future<Void> ended() {
        return ended.future();
    }

    /** Reports that the service cannot continue, for example because it has lost its Lease. Any thread. */
    protected final void fail(Throwable cause) {
        failure = cause;
        ended.tryFail(cause);
    }

    /** Reports that the service's work is done. Any thread. */
    protected final void complete() {
        var _ = started.future().onSuccess(_ -> ended.tryComplete());
    }

    /** The state of the steps. After {@link #fail}, the service is neither live nor ready. */
    public Health health() {
        var steps = wired.future().result();
        var health = steps == null ? new Health(true, false, Map.of()) : steps.health();
        var cause = failure;
        return cause == null ? health : health.failed(cause);
    }

    final String name() {
        return name;
    }

    final Environment environment() {
        return environment;
    }
}
