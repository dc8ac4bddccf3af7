package io.claudeflow.swarm.mesh.task;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.retry.Backoff;
import io.claudeflow.swarm.mesh.task.v1.Cancel;
import io.claudeflow.swarm.mesh.task.v1.ClientFrame;
import io.claudeflow.swarm.mesh.task.v1.Rejected;
import io.claudeflow.swarm.mesh.task.v1.Settle;
import io.claudeflow.swarm.mesh.task.v1.Submit;
import io.claudeflow.swarm.mesh.task.v1.TaskFrame;
import io.claudeflow.swarm.mesh.task.v1.Work;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.grpc.client.GrpcClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Submits tasks to the ledger over gRPC. Finds the leader and follows it, numbers the requests, sends unanswered ones again on each new
 * stream, respects the leader's flow control credit, and acknowledges outcomes. A task is submitted exactly once, however often its request
 * is sent.
 *
 * <p>Any thread; futures complete on the client's context.
 */
public final class TasksClient {
    /** Outcomes are acknowledged after this many, or this many milliseconds after the first of them. */
    private static final int SETTLE_EVERY = 512;
    private static final long SETTLE_AFTER = 50;
    private static final long CLOCK = 20;
    /** The shortest delay before a request is sent again after a temporary error, in milliseconds. */
    private static final Duration FIRST_RETRY = Duration.ofMillis(50);
    private static final Duration LAST_RETRY = Duration.ofMillis(1_600);

    private final Vertx vertx;
    private final TasksClientConfig config;
    private final Context context;
    private final GrpcClient client;
    private final EndpointSelector endpoints;
    private final AtomicLong requests = new AtomicLong();
    private final TreeMap<Long, PendingSubmission> outstanding = new TreeMap<>();
    private final Set<Long> ended = new HashSet<>();
    private final long clock;
    private @Nullable TaskStream stream;
    /** The first request that may not have been sent on the current stream, and the number of those that were sent and have not ended. */
    private long next = 1;
    private int said;
    private int credit;
    private long settled;
    private long told;
    private long settleAt = Long.MAX_VALUE;
    private boolean later;
    private boolean closed;
    private String lastRefusal = "no leader was found";

    /** Connects in the background; tasks that are submitted meanwhile wait. */
    public TasksClient(Vertx vertx, TasksClientConfig config) {
        this.vertx = vertx;
        this.config = config;
        this.context = vertx.getOrCreateContext();
        this.client = TaskStream.client(vertx, config.certificates());
        this.endpoints = new EndpointSelector(config.endpoints());
        this.clock = vertx.setPeriodic(CLOCK, _ -> context.runOnContext(_ -> tick()));
        context.runOnContext(_ -> connect());
    }

    /** Submits a task of at most 256 KiB. */
    public Submission submit(String name, Work work) {
        return submit(name, work, "");
    }

    /** @param traceparent a W3C trace context, or empty */
    public Submission submit(String name, Work work, String traceparent) {
        long request = requests.incrementAndGet();
        var frame = ClientFrame.newBuilder()
                .setSubmit(Submit.newBuilder()
                        .setRequest(request)
                        .setName(name)
                        .setWork(work)
                        .setTraceparent(traceparent))
                .build();
        var one = new PendingSubmission(frame, now());
        onContext(() -> add(one));
        return new Submission(request, one.accepted.future(), one.finished.future());
    }

    private void onContext(Runnable action) {
        if (Vertx.currentContext() == context) {
            action.run();
        } else {
            context.runOnContext(_ -> action.run());
        }
    }

    /** Requests the cancellation of a task; its submission then finishes as cancelled, unless it has ended before. */
    public void cancel(long request, String reason) {
        context.runOnContext(_ -> {
            var one = outstanding.get(request);
            if (one != null) {
                one.cancelled = reason;
                if (one.said) {
                    say(cancelled(one, reason));
                }
            }
        });
    }

    /** Ends the stream. Unfinished submissions fail as Indeterminate, but their tasks continue. */
    public Future<Void> close() {
        Promise<Void> done = Promise.promise();
        context.runOnContext(_ -> {
            vertx.cancelTimer(clock);
            closed = true;
            var open = stream;
            stream = null;
            if (open != null) {
                settle(open);
                open.end();
            }
            var left = List.copyOf(outstanding.values());
            outstanding.clear();
            left.forEach(one -> fail(one, new SwarmException(ErrorCode.INDETERMINATE, "the client was closed")));
            client.close().onComplete(done);
        });
        return done.future();
    }

    // Connection.

    private void connect() {
        if (!closed) {
            stream = new TaskStream(context, client, endpoints.next(), config, endpoints.redirect(),
                    new StreamListener());
        }
    }

    private void over(TaskStream of) {
        if (stream == of) {
            stream = null;
            vertx.setTimer(endpoints.pause(), _ -> context.runOnContext(_ -> connect()));
        }
    }

    private final class StreamListener implements TaskStream.Listener {
        @Override
        public void welcomed(int granted) {
            endpoints.found();
            credit = granted;
            said = 0;
            next = 1;
            told = 0;
            outstanding.values().forEach(one -> one.said = false);
            sayWhatWaits();
            var open = stream;
            if (open != null) {
                settle(open);
            }
        }

        @Override
        public void elsewhere(String address) {
            endpoints.named(address);
        }

        @Override
        public void refused(String code, String message) {
            if (!code.equals(ErrorCode.UNAVAILABLE.name()) && !code.equals("TooManyClients")
                    && !code.equals("Superseded")) {
                endpoints.refused();
            }
            lastRefusal = code + ": " + message;
        }

        @Override
        public void told(TaskFrame frame) {
            TasksClient.this.told(frame);
        }

        @Override
        public void over(TaskStream of) {
            TasksClient.this.over(of);
        }
    }

    // Requests.

    private void add(PendingSubmission one) {
        if (closed) {
            fail(one, new SwarmException(ErrorCode.UNAVAILABLE, "the client is closed"));
        } else if (outstanding.size() - said >= config.waiting()) {
            ended(one.request());
            fail(one, new SwarmException(ErrorCode.EXHAUSTED, config.waiting() + " requests wait for credit already"));
        } else {
            outstanding.put(one.request(), one);
            next = Math.min(next, one.request());
            sayWhatWaits();
        }
    }

    private void sayWhatWaits() {
        while (ready() && said < credit) {
            var entry = outstanding.ceilingEntry(next);
            if (entry == null) {
                return;
            }
            next = entry.getKey() + 1;
            var one = entry.getValue();
            if (one.notBefore > now()) {
                later = true;
            } else if (!one.said) {
                say(one);
            }
        }
    }

    private boolean ready() {
        return stream != null && stream.welcomed();
    }

    private void say(PendingSubmission one) {
        one.said = true;
        said++;
        say(one.frame);
        if (one.cancelled != null) {
            say(cancelled(one, one.cancelled));
        }
    }

    private static ClientFrame cancelled(PendingSubmission one, String reason) {
        return ClientFrame.newBuilder()
                .setCancel(Cancel.newBuilder().setRequest(one.request()).setReason(reason))
                .build();
    }

    private void say(ClientFrame frame) {
        var open = stream;
        if (open != null) {
            open.say(frame);
        }
    }

    private void told(TaskFrame frame) {
        switch (frame.getBodyCase()) {
            case ACCEPTED -> {
                var one = outstanding.get(frame.getAccepted().getRequest());
                if (one != null) {
                    one.refusals = 0;
                    one.accepted.tryComplete(frame.getAccepted().getTaskUid());
                }
            }
            case REJECTED -> rejected(frame.getRejected());
            case FINISHED -> {
                var finished = frame.getFinished();
                var one = remove(finished.getRequest());
                if (one != null) {
                    one.accepted.tryComplete(finished.getTaskUid());
                    one.finished.complete(finished);
                    sayWhatWaits();
                }
            }
            case WELCOME, REFUSED, BODY_NOT_SET -> {
                // The stream handles these, and unknown frames are ignored.
            }
        }
    }

    private @Nullable PendingSubmission remove(long request) {
        var one = outstanding.remove(request);
        if (one != null) {
            ended(request);
            if (one.said) {
                said--;
            }
        }
        return one;
    }

    private void rejected(Rejected rejected) {
        var one = outstanding.get(rejected.getRequest());
        if (one == null || !one.said) {
            return;
        }
        var code = rejected.getCode();
        if (code.equals(ErrorCode.UNAVAILABLE.name()) || code.equals(ErrorCode.INDETERMINATE.name())
                || code.equals(ErrorCode.EXHAUSTED.name())) {
            one.said = false;
            said--;
            one.notBefore = now() + Backoff.delay(FIRST_RETRY, LAST_RETRY, one.refusals++).toMillis();
            later = true;
            lastRefusal = code + ": " + rejected.getMessage();
        } else {
            remove(rejected.getRequest());
            fail(one, new SwarmException(code(code), rejected.getMessage()));
            sayWhatWaits();
        }
    }

    private static ErrorCode code(String name) {
        return List.of(ErrorCode.INVALID, ErrorCode.FORBIDDEN, ErrorCode.NOT_FOUND)
                .stream()
                .filter(code -> code.name().equals(name))
                .findFirst()
                .orElse(ErrorCode.INTERNAL);
    }

    private static void fail(PendingSubmission one, SwarmException cause) {
        one.accepted.tryFail(cause);
        one.finished.tryFail(cause);
    }

    // Acknowledgement of outcomes, and timeouts.

    private void ended(long request) {
        ended.add(request);
        while (ended.remove(settled + 1)) {
            settled++;
        }
        if (settled - told >= SETTLE_EVERY && ready()) {
            settle(Objects.requireNonNull(stream));
        } else if (settled > told && settleAt == Long.MAX_VALUE) {
            settleAt = now() + SETTLE_AFTER;
        }
    }

    private void settle(TaskStream open) {
        if (settled > told) {
            told = settled;
            settleAt = Long.MAX_VALUE;
            open.say(ClientFrame.newBuilder().setSettle(Settle.newBuilder().setUpTo(settled)).build());
        }
    }

    private void tick() {
        long now = now();
        if (now >= settleAt && stream != null && stream.welcomed()) {
            settle(stream);
        }
        if (later) {
            later = false;
            next = 1;
            sayWhatWaits();
        }
        long oldest = now - config.patience().toMillis();
        var given = new ArrayList<PendingSubmission>();
        for (var one : outstanding.values()) {
            // Ordered by request number, and so by time.
            if (one.since > oldest) {
                break;
            }
            if (!one.accepted.future().isComplete()) {
                given.add(one);
            }
        }
        for (var one : given) {
            remove(one.request());
            fail(one,
                    new SwarmException(one.refusals > 0 || !one.said ? ErrorCode.UNAVAILABLE : ErrorCode.INDETERMINATE,
                            "not accepted within " + config.patience() + " (" + lastRefusal + ")"));
        }
    }

    private static long now() {
        return System.nanoTime() / 1_000_000;
    }
}
