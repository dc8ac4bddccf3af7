package io.claudeflow.swarm.operator.shared.lease;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Leader election with a Kubernetes Lease. A single candidate gets the Lease at once. If the holder was killed, another one takes over
 * within the Lease's duration; if it has released the Lease, at once.
 *
 * <p>The election thread only keeps time: each request runs on its own thread and is abandoned if it hangs. The holder counts its time from
 * when it sent a renewal, the others from when they saw it, so the holder stops first.
 */
public final class LeaderLease {
    /** Interval between attempts while another candidate holds the Lease or the API server does not answer. */
    private static final Duration RETRY = Duration.ofMillis(500);
    /** Time limit for releasing the Lease, which has to fit into the time that a pod has to stop. */
    private static final Duration RELEASE = Duration.ofSeconds(8);

    private static final Logger LOG = LoggerFactory.getLogger(LeaderLease.class);

    private final LeaseRecord record;
    private final String identity;
    private final ThreadFactory threads;
    private final LeaseTimes times;
    private final Consumer<Throwable> lost;
    private final Promise<Void> held = Promise.promise();
    private final Election election;
    private volatile boolean leading;
    private volatile boolean standby;
    private volatile long renewalSent;
    private volatile @Nullable Thread thread;
    /** Answer to the last renewal, which the next one is based on; null: read the Lease first. */
    private @Nullable Lease renewed;

    /**
     * Creates a candidate.
     *
     * @param client must not retry requests
     * @param identity the pod's name, from its environment
     * @param threads creates platform threads: virtual ones would wait for others that are computing
     * @param lost called once when the Lease was held and is lost: the operator has to end
     */
    public LeaderLease(KubernetesClient client, String namespace, String name, String identity,
            ThreadFactory threads, LeaseTimes times, Consumer<Throwable> lost) {
        this.record = new LeaseRecord(client, namespace, name);
        this.identity = identity;
        this.threads = threads;
        this.times = times;
        this.lost = lost;
        this.election = new Election(identity);
    }

    /**
     * Lets the Lease be deleted with its owner. A holder whose Role is deleted with that owner cannot release it, and its successor would wait
     * for the whole duration. Call it before {@link #hold}.
     */
    public void ownedBy(OwnerReference owner) {
        record.ownedBy(owner);
    }

    /**
     * Starts to contend, and continues while the API server is unavailable. Completes once the Lease is held; fails if permissions are
     * missing.
     */
    public Future<Void> hold() {
        var contender = threads.newThread(this::run);
        thread = contender;
        contender.start();
        return held.future();
    }

    /** Whether this candidate holds the Lease now, by this machine's clock. */
    public boolean holding() {
        return leading && left() > 0;
    }

    /** Whether another candidate holds the Lease and this one is ready to take over. */
    public boolean standby() {
        return standby;
    }

    private void run() {
        try {
            var missing = missingRights();
            if (!missing.isEmpty()) {
                throw new SwarmException(ErrorCode.FORBIDDEN, "the operator may not " + String.join(", ", missing)
                        + " the Lease " + record + "; bind it the Role that came with it");
            }
            contend();
            leading = true;
            standby = false;
            LOG.atInfo().addKeyValue("lease", record).addKeyValue("holder", identity).log("leading");
            held.tryComplete();
            keep();
            end(new SwarmException(ErrorCode.UNAVAILABLE,
                    "the Lease " + record + " is lost; another replica may lead now"));
        } catch (InterruptedException e) {
            held.tryFail(e);
        } catch (RuntimeException | Error e) {
            end(e);
        }
    }

    /** Any end of the thread, even by an error, ends the leadership. */
    private void end(Throwable cause) {
        if (leading) {
            leading = false;
            lost.accept(cause);
        } else {
            held.tryFail(cause);
        }
    }

    private List<String> missingRights() throws InterruptedException {
        var missing = new ArrayList<String>();
        for (var verb : List.of("get", "create", "update")) {
            if (!allowed(verb)) {
                missing.add(verb);
            }
        }
        return missing;
    }

    private boolean allowed(String verb) throws InterruptedException {
        for (boolean told = false;; told = true) {
            long begun = times.clock().nanos();
            try {
                return ask(() -> record.allowed(verb), times.request().toNanos());
            } catch (ExecutionException | TimeoutException e) {
                LOG.atLevel(told ? Level.DEBUG : Level.WARN)
                        .addKeyValue("lease", record)
                        .addKeyValue("reason", e)
                        .log("the API server does not answer; it is asked until it does");
                pause(begun, RETRY.toNanos());
            }
        }
    }

    private void contend() throws InterruptedException {
        long begun = times.clock().nanos();
        while (attempt(times.request().toNanos()) != Attempt.HELD) {
            pause(begun, RETRY.toNanos());
            begun = times.clock().nanos();
        }
    }

    /** Renews the Lease; returns when it is lost. */
    private void keep() throws InterruptedException {
        long begun = renewalSent;
        var last = Attempt.HELD;
        while (last != Attempt.TAKEN && left() > 0) {
            pause(begun, Math.min(last == Attempt.HELD ? times.renewal().toNanos() : RETRY.toNanos(), left()));
            begun = times.clock().nanos();
            last = attempt(Math.min(times.request().toNanos(), left()));
        }
    }

    /** Time until the Lease is lost unless it is renewed, in nanoseconds. */
    private long left() {
        return renewalSent + times.renewWithin().toNanos() - times.clock().nanos();
    }

    private void pause(long begun, long nanos) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(begun + nanos - times.clock().nanos());
    }

    private enum Attempt {
        HELD,
        TAKEN,
        UNKNOWN
    }

    private Attempt attempt(long nanos) throws InterruptedException {
        try {
            var current = renewed;
            renewed = null;
            if (current == null) {
                current = ask(record::read, nanos);
                if (current != null && election.next(current.getSpec().getHolderIdentity(),
                        current.getMetadata().getResourceVersion(), duration(current),
                        times.clock().nanos()) == Election.Step.WAIT) {
                    standby = true;
                    return Attempt.TAKEN;
                }
            }
            var known = current;
            long sent = times.clock().nanos();
            renewed = ask(() -> record.write(known, identity, times.duration()), nanos);
            renewalSent = sent;
            return Attempt.HELD;
        } catch (ExecutionException | TimeoutException e) {
            LOG.atDebug().addKeyValue("lease", record).setCause(e).log("lease not renewed");
            return Attempt.UNKNOWN;
        }
    }

    /** Runs a request on its own thread and waits for at most that time, so that one that hangs does not block the election. */
    private <T extends @Nullable Object> T ask(Callable<T> request, long nanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        var asking = new FutureTask<>(request);
        threads.newThread(asking).start();
        try {
            return asking.get(nanos, TimeUnit.NANOSECONDS);
        } finally {
            asking.cancel(true);
        }
    }

    private Duration duration(Lease lease) {
        var seconds = lease.getSpec().getLeaseDurationSeconds();
        return seconds == null ? times.duration() : Duration.ofSeconds(seconds);
    }

    /** Stops without releasing the Lease, which then expires. */
    public void abandon() {
        leading = false;
        var running = thread;
        if (running != null) {
            running.interrupt();
        }
    }

    /**
     * Releases the Lease, so that another candidate takes over at once. Call it after the last reconciliation. Blocks for some seconds at
     * most.
     */
    public void release() {
        boolean held = holding();
        abandon();
        if (!held) {
            return;
        }
        try {
            ask(() -> {
                var current = record.read();
                return current != null && identity.equals(current.getSpec().getHolderIdentity())
                        ? record.write(current, "", times.duration())
                        : current;
            }, RELEASE.toNanos());
        } catch (ExecutionException | TimeoutException e) {
            LOG.atDebug().addKeyValue("lease", record).setCause(e).log("lease not released; it will run out");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
