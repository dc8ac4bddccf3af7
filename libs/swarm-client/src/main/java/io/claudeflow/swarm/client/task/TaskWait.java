package io.claudeflow.swarm.client.task;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.ProcessEnd;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.kube.KubeWatch;
import io.claudeflow.swarm.client.service.HivemindClient;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.time.AwakeClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Waits for a task and prints its progress on standard error. */
public final class TaskWait {
    /** The time to wait is over, and the task goes on. */
    public static final ErrorCode NOT_ENDED = new ErrorCode("NotEnded", ErrorCode.Blame.INDETERMINATE);
    private static final Duration OUTAGE_LIMIT = Duration.ofMinutes(3);
    private static final Duration STALLED = Duration.ofSeconds(10);

    private final KubeApi api;
    private final Listener listener;
    private Consumer<TaskView> observer = _ -> {};
    private volatile String lastLine = "";
    private boolean brief;
    private @Nullable FollowedJobs jobs;
    private volatile boolean over;
    private int loggedTenths;
    private final Pace pace = new Pace();
    private final FetchNotice fetch = new FetchNotice();
    private boolean saidPace;

    public TaskWait(KubeApi api, Listener listener) {
        this.api = api;
        this.listener = listener;
    }

    /** With brief progress, a terminal gets one line that is redrawn. A log gets each tenth of the work, and the reason of a wait that lasts. */
    public TaskWait brief(boolean wanted) {
        brief = wanted;
        return this;
    }

    /** @param followed has the task, and acts on a signal; null: the task is no job, and goes on after a signal */
    public TaskWait followedBy(@Nullable FollowedJobs followed) {
        jobs = followed;
        return this;
    }

    /** The observer gets each state of the task, also the last one. */
    public TaskWait observedBy(Consumer<TaskView> other) {
        observer = other;
        return this;
    }

    /**
     * Blocks until the task has ended, and returns it.
     *
     * @param limit null: none
     */
    public TaskView await(String namespace, String name, @Nullable Duration limit) throws InterruptedException {
        var ended = new CompletableFuture<TaskView>();
        try (var watch = new KubeWatch(api, TaskPaths.all(namespace), Map.of("fieldSelector", "metadata.name=" + name),
                "application/json")) {
            // Once a virtual thread has waited for a socket, the JVM takes 300 ms longer to exit.
            Thread.ofPlatform().daemon().start(() -> read(watch, name, ended));
            return await(ended, "swarmtask/", namespace, name, limit);
        }
    }

    /** Blocks until a task that is not a SwarmTask has ended, and returns it.  */
    public TaskView await(NamedTask task, Supplier<HivemindClient> hivemind, @Nullable Duration limit)
            throws InterruptedException {
        var ended = new CompletableFuture<TaskView>();
        var poller = Thread.ofPlatform().daemon().start(() -> {
            try {
                poll(task, hivemind, ended);
            } catch (RuntimeException | InterruptedException e) {
                ended.completeExceptionally(e);
            }
        });
        try {
            return await(ended, "task ", task.swarm().namespace(), task.name(), limit);
        } finally {
            ended.cancel(false);
            poller.interrupt();
        }
    }

    /** It connects again after a change of the leader, a restart, or the end of its token. */
    private void poll(NamedTask task, Supplier<HivemindClient> clients, CompletableFuture<TaskView> ended)
            throws InterruptedException {
        long answered = AwakeClock.SYSTEM.nanos();
        while (!ended.isDone()) {
            try (var hivemind = clients.get()) {
                while (!ended.isDone()) {
                    changed(TaskView.ofHttp(task.name(), hivemind.get(task.path() + "?wait=1s")), ended);
                    answered = AwakeClock.SYSTEM.nanos();
                }
            } catch (SwarmException e) {
                if (e.code().blame() == ErrorCode.Blame.USER && !e.code().equals(ErrorCode.UNAUTHENTICATED)
                        || AwakeClock.SYSTEM.nanos() - answered > OUTAGE_LIMIT.toNanos()) {
                    throw e;
                }
                Thread.sleep(Duration.ofSeconds(1));
            }
        }
    }

    private TaskView await(CompletableFuture<TaskView> ended, String kind, String namespace, String name,
            @Nullable Duration limit) throws InterruptedException {
        Runnable farewell = () -> listener.say(
                "\nswarm: " + kind + name + " goes on, and so do its calls of models. To stop it: swarm task cancel "
                        + name + api.selection(namespace) + "\nTo follow it again: swarm task wait " + name
                        + api.selection(namespace));
        try (var _ = jobs == null ? ProcessEnd.onSignal(farewell) : null) {
            return limit == null ? ended.get() : ended.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new SwarmException(NOT_ENDED,
                    kind + name + " has not ended within the --wait-timeout of "
                            + Durations.format(Objects.requireNonNull(limit))
                            + (lastLine.isEmpty() ? "" : " (" + lastLine + ")") + "; it goes on, see: swarm task wait "
                            + name,
                    e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof SwarmException failure ? failure : new IllegalStateException(e.getCause());
        } finally {
            over = true;
        }
    }

    private void read(KubeWatch watch, String name, CompletableFuture<TaskView> ended) {
        try {
            watch.run(new KubeWatch.Listener() {
                @Override
                public boolean list(JsonNode list) {
                    if (list.path("items").isEmpty()) {
                        return event("DELETED", list);
                    }
                    return event("ADDED", list.path("items").path(0));
                }

                @Override
                public boolean event(String type, JsonNode json) {
                    if (type.equals("DELETED")) {
                        ended.completeExceptionally(new SwarmException(ErrorCode.NOT_FOUND,
                                "swarmtask/" + name + " was deleted before it ended"));
                        return false;
                    }
                    changed(TaskView.ofResource(new KubeObject(json)), ended);
                    return !ended.isDone();
                }
            });
        } catch (SwarmException e) {
            ended.completeExceptionally(e);
        }
    }

    private void changed(TaskView task, CompletableFuture<TaskView> ended) {
        var resource = task.resource();
        if (jobs != null && resource != null) {
            jobs.observe(resource);
        }
        observer.accept(task);
        if (task.status().hasEnded()) {
            ended.complete(task);
        } else {
            Optional.ofNullable(resource)
                    .flatMap(TaskEnd::refusal)
                    .ifPresentOrElse(ended::completeExceptionally, () -> say(task));
        }
    }

    private void say(TaskView task) {
        var status = task.status();
        task.itemCount()
                .ifPresent(items -> pace.observe(items.ended(), items.all(), status.calls(), status.serviceWait(),
                        AwakeClock.SYSTEM.nanos()));
        fetch.observe(status.serviceWait(), listener);
        var step = pace.addTo(TaskStep.of(task));
        if (step.equals(lastLine)) {
            return;
        }
        lastLine = step;
        int tenths = status.hasCandidates() ? 0 : Objects.requireNonNullElse(status.progress(), 0) / 10;
        if (!brief || status.inputRequired() || !status.waitingCall().isEmpty()) {
            listener.say(step);
        } else if (!saidPace && status.waitsForService() && !pace.left().isEmpty()) {
            saidPace = true;
            listener.say(task.label() + ": " + pace.addTo(status.message()));
        } else if (listener.showsProgress() && !status.hasCandidates()) {
            // The names of the agents would push the count out of the line.
            listener.show(List.of(
                    status.progress() == null ? step : pace.addTo(status.progress() + " %") + "  " + status.message()));
        } else if (tenths > loggedTenths) {
            loggedTenths = tenths;
            listener.say(pace.addTo(task.label() + ": " + status.progress() + " %"));
        } else if (!status.phase().equals("Running") || status.execution().agents().isEmpty()
                || status.waitsForService() && !saidPace) {
            CompletableFuture.delayedExecutor(STALLED.toSeconds(), TimeUnit.SECONDS).execute(() -> {
                if (!over && step.equals(lastLine)) {
                    listener.say(step);
                }
            });
        }
    }
}
