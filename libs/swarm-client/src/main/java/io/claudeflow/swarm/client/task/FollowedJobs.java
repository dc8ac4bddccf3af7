package io.claudeflow.swarm.client.task;

import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.ProcessEnd;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The tasks of the job that one command waits for. A signal suspends them, and no task is created after it. Close it when the result has been handed
 * over. All tasks belong to one swarm. Any thread; blocks.
 */
public final class FollowedJobs implements AutoCloseable {
    /** A process that has got a signal ends after this time, even if the swarm has not answered. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    /** How long the work after a suspension may delay the end of the process. */
    private static final Duration SALVAGE_LIMIT = Duration.ofMinutes(1);

    private final Listener listener;
    private final boolean repeatable;
    private final String key = Waiters.newKey();
    private final Map<String, FollowedJob> jobs = new ConcurrentSkipListMap<>();
    private final ProcessEnd.Registration signal;
    private volatile @Nullable Function<KubeObject, String> hint;
    private volatile @Nullable Salvage salvage;
    private volatile boolean suspendedTask;
    private volatile boolean interrupted;
    private volatile boolean cancelled;
    private volatile boolean creating;
    private boolean suspended;
    /** A client of its own, because the command closes its clients before it has handed over the result. */
    private @Nullable KubeApi client;
    private @Nullable Thread renewals;

    /** Hands over what an interrupted job has so far. */
    @FunctionalInterface
    public interface Salvage {
        void run(KubeApi api) throws InterruptedException;
    }

    public FollowedJobs(Listener listener) {
        this(listener, true);
    }

    private FollowedJobs(Listener listener, boolean repeatable) {
        this.listener = listener;
        this.repeatable = repeatable;
        signal = ProcessEnd.onSignal(() -> {
            interrupt();
            salvage();
        });
    }

    /** For a command that must not be run again to go on, as {@code swarm task continue}, which would create a further task. */
    public static FollowedJobs withoutRepetition(Listener listener) {
        return new FollowedJobs(listener, false);
    }

    /** @param command gives the command that goes on with a task, or an empty text if only the same command does. Default: {@code swarm task wait} */
    public void hint(@Nullable Function<KubeObject, String> command) {
        hint = command;
    }

    /** Sets what runs after a signal has suspended a task. */
    public void afterSuspension(Salvage action) {
        salvage = action;
    }

    /** Returns the present hint, or null for the default. */
    public @Nullable Function<KubeObject, String> hint() {
        return hint;
    }

    /** A new task with these annotations saves {@link #follow} a request. */
    public Map<String, String> annotations() {
        return Map.of(key, Waiters.newLease());
    }

    /** Creates a task and follows it. An interruption meanwhile waits for that. */
    public synchronized KubeObject create(KubeApi api, Supplier<KubeObject> creation) throws InterruptedException {
        creating = true;
        try {
            requireNotInterrupted();
            var task = creation.get();
            var job = add(api, task);
            if (!interrupted) {
                job.update(task, listener);
            }
            return job.task();
        } finally {
            creating = false;
        }
    }

    /** Follows a task that has just been read. It resumes the user's interrupted job, and tells of any other suspension. */
    public synchronized void follow(KubeApi api, KubeObject task) throws InterruptedException {
        requireNotInterrupted();
        if (!jobs.containsKey(task.name())) {
            add(api, task).update(task, listener);
        }
    }

    /** Takes a later state of a followed task. If another command has suspended it without knowing of this one, it is resumed. */
    public synchronized void observe(KubeObject task) {
        var job = jobs.get(task.name());
        if (cancelled && suspended) {
            throw new SwarmException(TaskWait.NOT_ENDED, "the call was cancelled");
        } else if (job != null && !interrupted
                && task.number("metadata.generation", 0) >= job.task().number("metadata.generation", 0)) {
            job.update(task, listener);
        }
    }

    /** The command has what it needs of that task. */
    public synchronized void forget(KubeObject task) {
        var job = interrupted ? null : jobs.remove(task.name());
        if (job != null) {
            quietly(job::leave);
        }
    }

    /** After an interruption, a command must not begin to change files. */
    public void requireNotInterrupted() throws InterruptedException {
        if (interrupted) {
            throw new InterruptedException();
        }
    }

    private FollowedJob add(KubeApi api, KubeObject task) {
        if (client == null) {
            client = api.another();
            renewals = Thread.ofPlatform().daemon().name("renewals").start(this::renew);
        }
        var job = new FollowedJob(client, task, key);
        jobs.put(task.name(), job);
        return job;
    }

    private void renew() {
        try {
            while (true) {
                Thread.sleep(Waiters.RENEWAL);
                synchronized (this) {
                    jobs.values().stream().filter(_ -> !interrupted).forEach(job -> quietly(job::renew));
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private static void quietly(Runnable change) {
        try {
            change.run();
        } catch (SwarmException e) {
            // The annotation runs out by itself, and the wait reports a swarm that is away.
        }
    }

    /** Does what a signal does, in a process that lives on. The wait for a task then throws {@link TaskWait#NOT_ENDED}. */
    public void cancel() {
        cancelled = true;
        interrupt();
    }

    private void interrupt() {
        interrupted = true;
        var lines = new ConcurrentHashMap<String, List<String>>();
        var suspension = Thread.ofPlatform().daemon().start(() -> suspend(lines));
        try {
            var _ = suspension.join(PATIENCE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        var said = new ArrayList<List<String>>();
        jobs.forEach((name, job) -> said.add(lines.getOrDefault(name, unsuspended(job, "the swarm does not answer"))));
        // The fates of all tasks come first, and then the advice.
        var text = new ArrayList<String>();
        said.forEach(own -> own.stream().limit(1).forEach(text::add));
        said.stream().flatMap(own -> own.stream().skip(1)).distinct().forEach(text::add);
        if (creating) {
            text.add(
                    "swarm: the swarm does not answer, so a task may have been created that is not suspended; see: swarm task list");
        }
        if (!text.isEmpty()) {
            listener.say("\n" + String.join("\n", text));
        }
    }

    private void salvage() {
        var original = client;
        var action = salvage;
        if (!suspendedTask || original == null || action == null) {
            return;
        }
        var thread = Thread.ofPlatform().daemon().start(() -> {
            // The command may close the client of the tasks meanwhile.
            try (var api = original.another()) {
                action.run(api);
            } catch (SwarmException | InterruptedException e) {
                listener.warn("the results so far were not written: " + e.getMessage());
            }
        });
        try {
            var _ = thread.join(SALVAGE_LIMIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void suspend(Map<String, List<String>> lines) {
        jobs.forEach((name, job) -> {
            try {
                var fate = job.interrupt();
                if (fate == FollowedJob.Fate.SUSPENDED) {
                    suspendedTask = true;
                }
                lines.put(name, describe(job, fate));
            } catch (SwarmException e) {
                lines.put(name, unsuspended(job, String.valueOf(e.getMessage())));
            }
        });
        suspended = true;
    }

    private List<String> describe(FollowedJob job, FollowedJob.Fate fate) {
        var task = "swarm: swarmtask/" + job.task().name();
        var named = standingFor(job);
        var command = command(named);
        var again = again(command);
        return switch (fate) {
            case SUSPENDED -> List.of(task + " is suspended, and starts no further calls of models.",
                    "To go on, " + again, "To give it up: swarm task cancel " + named.selected());
            case ENDED -> command.isEmpty() ? List.of() : List.of(task + " has ended.", "To get its result, " + again);
            case SUSPENDED_OTHERWISE -> List.of(task + " stays suspended.", "To wait for it, " + again);
            case NOT_OWN, AWAITED_BY_OTHERS -> List.of(
                    task + " goes on, and so do its calls of models, because "
                            + (fate == FollowedJob.Fate.NOT_OWN ? "it is not yours." : "another command waits for it."),
                    "To follow it, " + again);
        };
    }

    private List<String> unsuspended(FollowedJob job, String reason) {
        return List.of(
                "swarm: swarmtask/" + job.task().name() + " could not be suspended, so it may go on calling models: "
                        + reason,
                "To stop it: swarm task cancel " + standingFor(job).selected(),
                "To follow it, " + again(command(standingFor(job))));
    }

    /** Says how to go on, given the command for it, which may be empty. */
    String again(String command) {
        if (command.isEmpty()) {
            return "run the same command again.";
        }
        return (repeatable ? "run the same command again, or: " : "run: ") + command;
    }

    /** The name of one part stands for its whole table, so the advice is the same for all parts. */
    private FollowedJob standingFor(FollowedJob job) {
        var table = TablePart.of(job.task()).map(TablePart::table);
        return jobs.values()
                .stream()
                .filter(other -> table.isPresent() && table.equals(TablePart.of(other.task()).map(TablePart::table)))
                .findFirst()
                .orElse(job);
    }

    private String command(FollowedJob job) {
        var given = hint;
        return given == null ? "swarm task wait " + job.selected() : given.apply(job.task());
    }

    @Override
    public synchronized void close() {
        if (!interrupted) {
            jobs.values().forEach(job -> quietly(job::leave));
            jobs.clear();
        }
        signal.close();
        // After a signal, the suspension may still need the client.
        if (renewals != null && client != null && (suspended || !interrupted)) {
            renewals.interrupt();
            client.close();
        }
    }
}
