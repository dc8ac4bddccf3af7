package io.claudeflow.swarm.agent.output;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.time.AwakeClock;
import io.claudeflow.swarm.mesh.agent.WaitMessage;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The waits of one step for services that are away. Each is shown in the task's status and in the step's log, and has a limit. Any thread. */
public final class ServiceWaits {
    public static final String MEMORY = "shared memory";
    public static final String MODEL_GATEWAY = "model gateway";
    public static final String MESH_OPERATOR = "mesh operator";
    /** Kubernetes takes more than ten minutes to move a pod and its volume away from a lost node. */
    static final Duration LIMIT = Duration.ofMinutes(15);
    /** Each message is an entry of the ledger, so a reason that keeps changing is shown only so often. */
    private static final Duration REFRESH = Duration.ofSeconds(30);

    private final Consumer<String> log;
    private final Consumer<String> status;
    private final LongSupplier nanos;
    private final Map<Wait, String> messages = new LinkedHashMap<>();
    private String shown = "";

    /** @param status gets the message of the oldest wait, and an empty one when all are over */
    public ServiceWaits(Consumer<String> log, Consumer<String> status) {
        this(log, status, AwakeClock.SYSTEM::nanos);
    }

    ServiceWaits(Consumer<String> log, Consumer<String> status, LongSupplier nanos) {
        this.log = log;
        this.status = status;
        this.nanos = nanos;
    }

    /** The wait of one request, which begins with its first failure. */
    public Wait on(String service) {
        return new Wait(service);
    }

    /**
     * Repeats a request while it fails as unavailable. The attempts are not composed, because completing a chain of hundreds of futures overflows the
     * stack.
     *
     * @param patient whether it may go on waiting
     */
    public <T> Future<T> repeat(String service, Supplier<Future<T>> request, Supplier<Future<?>> pause,
            BooleanSupplier patient) {
        var wait = on(service);
        return Future.<T>future(result -> attempt(request, cause -> {
            if (!SwarmException.hasCode(cause, ErrorCode.UNAVAILABLE) || !patient.getAsBoolean()) {
                return Future.failedFuture(cause);
            }
            wait.failed(cause);
            return pause.get();
        }, result)).andThen(_ -> wait.close());
    }

    private static <T> void attempt(Supplier<Future<T>> request, Function<Throwable, Future<?>> beforeNext,
            Promise<T> result) {
        request.get()
                .onSuccess(result::complete)
                .<Void>mapEmpty()
                .recover(cause -> beforeNext.apply(cause)
                        .onSuccess(_ -> attempt(request, beforeNext, result))
                        .mapEmpty())
                .onFailure(result::fail);
    }

    private void publish() {
        var oldest = messages.values().stream().findFirst().orElse("");
        if (!oldest.equals(shown)) {
            shown = oldest;
            status.accept(oldest);
        }
    }

    /** Close it when the service has answered, or the request has ended in another way. If it fails again after that, its times add up. */
    public final class Wait implements AutoCloseable {
        private final String service;
        private long waited;
        private long counted;
        private long refreshed;

        private Wait(String service) {
            this.service = service;
        }

        /** Records that the request has failed, and will be repeated. Throws Unavailable once it has waited for too long. */
        public void failed(Throwable cause) {
            var message = WaitMessage.of(service, String.valueOf(cause.getMessage()));
            long now = nanos.getAsLong();
            synchronized (ServiceWaits.this) {
                boolean open = messages.containsKey(this);
                waited += open ? now - counted : 0;
                counted = now;
                if (waited >= LIMIT.toNanos()) {
                    throw new SwarmException(ErrorCode.UNAVAILABLE, "the " + service + " has not been available for "
                            + LIMIT.toMinutes() + " minutes: " + cause.getMessage() + "; see: swarm status", cause);
                }
                if (open && now - refreshed < REFRESH.toNanos()) {
                    return;
                }
                if (!open && !messages.containsValue(message)) {
                    log.accept("the step " + message);
                }
                refreshed = now;
                messages.put(this, message);
                publish();
            }
        }

        /** Shows why the service makes the request wait. Such a wait has no limit here. */
        public void show(String reason) {
            synchronized (ServiceWaits.this) {
                messages.put(this, WaitMessage.of(service, reason));
                publish();
            }
        }

        @Override
        public void close() {
            synchronized (ServiceWaits.this) {
                if (messages.remove(this) != null) {
                    waited += nanos.getAsLong() - counted;
                    publish();
                }
            }
        }
    }
}
