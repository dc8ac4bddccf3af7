package io.claudeflow.swarm.kit.app;

import io.claudeflow.swarm.kit.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The named steps of a {@link ServiceVerticle}. They start in order and stop in reverse order, with one deadline for all; the state of the
 * steps is the health of the service.
 *
 * <p>A step that fails to start must clean up after itself. The steps before it are then stopped, and the start fails with the step's name.
 * A step that fails to stop is logged, and the others are stopped all the same. If the service is stopped during its start, the current
 * step gets half of the deadline to finish its start, and is then stopped in any case.
 */
public final class StartupSteps {
    private static final Logger LOG = LoggerFactory.getLogger(StartupSteps.class);
    /** The time for the steps before a failed one to stop. */
    private static final Duration ROLLBACK = Duration.ofSeconds(5);

    private final Vertx vertx;
    private final String service;
    private final List<Step> steps = new CopyOnWriteArrayList<>();
    /** Guarded by this: the steps to stop, in start order; the last one may still be starting. */
    private final List<Step> begun = new ArrayList<>();
    /** The stops that did not complete at once. They go on after their deadline. */
    private final List<Future<Void>> stops = new CopyOnWriteArrayList<>();
    private volatile State state = State.NEW;
    private volatile int reached;
    private volatile boolean staysReady;
    private volatile boolean wasReady;
    private volatile @Nullable Throwable failure;
    private Future<Void> inFlight = Future.succeededFuture();
    private @Nullable Promise<Void> stopping;

    StartupSteps(Vertx vertx, String service) {
        this.vertx = vertx;
        this.service = service;
    }

    /**
     * The service stays ready once it has been, until it stops. DNS names only ready pods, so the name of a service would otherwise vanish with its
     * backend, and clients would get no error that says so. The parts of its health still show what is wrong.
     */
    public StartupSteps staysReady() {
        staysReady = true;
        return this;
    }

    /** Adds a step that is ready as soon as it has started. {@code stop} gets the rest of the deadline. */
    public StartupSteps step(String name, Supplier<Future<Void>> start, Function<Duration, Future<Void>> stop) {
        return step(name, start, stop, () -> true);
    }

    /** Adds a step that also reports whether it is ready; {@code ready} is called on any thread. */
    public StartupSteps step(String name, Supplier<Future<Void>> start, Function<Duration, Future<Void>> stop,
            BooleanSupplier ready) {
        steps.add(new Step(name, start, stop, ready));
        return this;
    }

    /** Adds a step that starts a server, and closes it when the service stops. */
    public StartupSteps server(String name, Supplier<Future<HttpServer>> listen) {
        var listening = Promise.<HttpServer>promise();
        return step(name, () -> listen.get().andThen(listening).mapEmpty(),
                _ -> listening.future().compose(HttpServer::close));
    }

    /** Adds a step that registers a consumer on the bus, and ends the registration when the service stops. */
    public StartupSteps consumer(String name, Supplier<Future<Bus.Registration>> register) {
        return consumer(name, register, () -> true);
    }

    /** Adds a consumer that also reports whether it is ready; {@code ready} is called on any thread. */
    public StartupSteps consumer(String name, Supplier<Future<Bus.Registration>> register, BooleanSupplier ready) {
        var registration = new AtomicReference<Bus.Registration>(Future::succeededFuture);
        return step(name, () -> register.get().onSuccess(registration::set).mapEmpty(),
                _ -> Objects.requireNonNull(registration.get()).end(), ready);
    }

    /** Adds a step that repeats an action; never if the interval is zero. */
    public StartupSteps every(String name, Duration interval, Runnable action) {
        var timer = new AtomicLong();
        return interval.isZero() ? this : step(name, () -> {
            timer.set(AlignedTimers.every(vertx, interval.toMillis(), action));
            return Future.succeededFuture();
        }, _ -> Future.succeededFuture(vertx.cancelTimer(timer.get())).mapEmpty());
    }

    Future<Void> start() {
        synchronized (this) {
            if (state != State.NEW) {
                return Future.failedFuture(new IllegalStateException(service + " was started or stopped before"));
            }
            state = State.STARTING;
        }
        Future<Void> chain = Future.succeededFuture();
        for (var step : steps) {
            chain = chain.compose(_ -> run(step));
        }
        return chain.compose(_ -> started()).recover(cause -> {
            if (state == State.STARTING) {
                failure = cause;
            }
            return stop(ROLLBACK).transform(_ -> Future.failedFuture(cause));
        });
    }

    private synchronized Future<Void> started() {
        if (state != State.STARTING) {
            return stopped();
        }
        state = State.STARTED;
        return Future.succeededFuture();
    }

    private Future<Void> stopped() {
        return Future.failedFuture(new IllegalStateException(service + " was stopped while it started"));
    }

    private Future<Void> run(Step step) {
        Promise<Void> running = Promise.promise();
        synchronized (this) {
            if (state != State.STARTING) {
                return stopped();
            }
            begun.add(step);
            inFlight = running.future();
        }
        long begin = System.nanoTime();
        return attempt(step.start()).onSuccess(_ -> {
            reached++;
            LOG.atDebug()
                    .addKeyValue("service", service)
                    .addKeyValue("step", step.name())
                    .addKeyValue("ms", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin))
                    .log("step started");
        })
                .onFailure(_ -> forget(step))
                .onComplete(_ -> running.complete())
                .recover(cause -> Future.failedFuture(
                        new StepFailed(service + ": step '" + step.name() + "' failed: " + cause.getMessage(), cause)));
    }

    private synchronized void forget(Step step) {
        begun.remove(step);
    }

    Future<Void> stop(Duration deadline) {
        Promise<Void> done = Promise.promise();
        Future<Void> starting;
        synchronized (this) {
            if (stopping != null) {
                return stopping.future();
            }
            stopping = done;
            state = State.STOPPING;
            starting = inFlight;
        }
        long end = System.nanoTime() + deadline.toNanos();
        settled(starting, deadline.dividedBy(2)).compose(_ -> stopBegun(end, deadline.isZero())).onComplete(_ -> {
            reached = 0;
            state = State.STOPPED;
            done.complete();
        });
        return done.future();
    }

    /** Succeeds when the work has ended in any way, or after the limit. */
    private static Future<Void> settled(Future<Void> work, Duration limit) {
        return work.isComplete() || limit.isZero()
                ? Future.succeededFuture()
                : work.timeout(limit.toNanos(), TimeUnit.NANOSECONDS).otherwiseEmpty();
    }

    private Future<Void> stopBegun(long end, boolean kill) {
        List<Step> toStop;
        synchronized (this) {
            toStop = List.copyOf(begun).reversed();
            begun.clear();
        }
        Future<Void> chain = Future.succeededFuture();
        for (var step : toStop) {
            chain = chain.compose(_ -> stop(step, end, kill));
        }
        return chain;
    }

    private Future<Void> stop(Step step, long end, boolean kill) {
        var remaining = Duration.ofNanos(Math.max(0, end - System.nanoTime()));
        Future<Void> stopped = attempt(() -> step.stop().apply(remaining));
        if (!stopped.isComplete()) {
            stops.add(stopped);
            stopped = remaining.isZero()
                    ? Future.failedFuture(new TimeoutException("the deadline was over"))
                    : stopped.timeout(remaining.toNanos(), TimeUnit.NANOSECONDS);
        }
        return stopped.recover(cause -> {
            if (!kill) {
                LOG.atWarn()
                        .addKeyValue("service", service)
                        .addKeyValue("step", step.name())
                        .setCause(cause)
                        .log("step did not stop cleanly");
            }
            return Future.succeededFuture();
        });
    }

    /** Completes when the stops that were abandoned at their deadline have ended too, or after the limit. */
    Future<Void> released(Duration limit) {
        return settled(Future.join(stops).mapEmpty(), limit);
    }

    private static Future<Void> attempt(Supplier<Future<Void>> action) {
        try {
            return action.get();
        } catch (RuntimeException e) {
            return Future.failedFuture(e);
        }
    }

    Health health() {
        var parts = new LinkedHashMap<String, String>();
        var now = state;
        int serving = reached;
        boolean ready = now == State.STARTED;
        int index = 0;
        for (var step : steps) {
            boolean serves = index < serving && step.ready().getAsBoolean();
            var word = index < serving ? "not ready" : now == State.STOPPED ? "stopped" : "starting";
            parts.put(step.name(), serves ? "started" : word);
            ready &= serves;
            index++;
        }
        if (ready && staysReady) {
            wasReady = true;
        }
        var health = new Health(true, ready || wasReady && now == State.STARTED, parts);
        var cause = failure;
        return cause == null ? health : health.failed(cause);
    }

    private enum State {
        NEW,
        STARTING,
        STARTED,
        STOPPING,
        STOPPED
    }

    private record Step(String name, Supplier<Future<Void>> start, Function<Duration, Future<Void>> stop,
            BooleanSupplier ready) {}

    /** A start-up step that failed; the message names it. */
    static final class StepFailed extends RuntimeException {
        private static final long serialVersionUID = 1L;

        StepFailed(String message, Throwable cause) {
            super(message, cause);
        }
    }
}
