package io.claudeflow.swarm.cli.task;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.adapter.kube.KubeApi;
import io.claudeflow.swarm.cli.adapter.kube.KubeObject;
import io.claudeflow.swarm.cli.adapter.kube.KubeWatch;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Waits for a task and prints its progress on standard error. */
public final class TaskWait {
    /** Follows the name of the task in the message of a timeout. */
    public static final String NOT_ENDED = " has not ended within the --wait-timeout of ";

    private final KubeApi api;
    private final Terminal terminal;
    private Consumer<KubeObject> observer = _ -> {};
    private String said = "";

    public TaskWait(KubeApi api, Terminal terminal) {
        this.api = api;
        this.terminal = terminal;
    }

    /** The observer gets each state of the task, also the last one. */
    public TaskWait observedBy(Consumer<KubeObject> other) {
        observer = other;
        return this;
    }

    /**
     * Blocks until the task has ended, and returns it.
     *
     * @param limit null: none
     */
    public KubeObject await(String namespace, String name, @Nullable Duration limit) throws InterruptedException {
        var ended = new CompletableFuture<KubeObject>();
        var interrupted = new Thread(() -> terminal.say(
                "\nswarm: swarmtask/" + name + " goes on, and so do its calls of models. To stop it: swarm task cancel "
                        + name + api.selection(namespace)));
        Runtime.getRuntime().addShutdownHook(interrupted);
        try (var watch = new KubeWatch(api, TaskPaths.all(namespace), Map.of("fieldSelector", "metadata.name=" + name),
                "application/json")) {
            Thread.ofVirtual().start(() -> read(watch, name, ended));
            return limit == null ? ended.get() : ended.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new SwarmException(ErrorCode.INDETERMINATE,
                    "swarmtask/" + name + NOT_ENDED + Durations.format(java.util.Objects.requireNonNull(limit))
                            + (said.isEmpty() ? "" : " (" + said + ")") + "; it goes on, see: swarm get swarmtask/"
                            + name,
                    e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof SwarmException failure ? failure : new IllegalStateException(e.getCause());
        } finally {
            Runtime.getRuntime().removeShutdownHook(interrupted);
        }
    }

    private void read(KubeWatch watch, String name, CompletableFuture<KubeObject> ended) {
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
                    var task = new KubeObject(json);
                    observer.accept(task);
                    if (TaskEnd.of(task).isPresent()) {
                        ended.complete(task);
                        return false;
                    }
                    say(TaskStep.of(task));
                    return true;
                }
            });
        } catch (SwarmException e) {
            ended.completeExceptionally(e);
        }
    }

    private void say(String step) {
        if (!step.equals(said)) {
            said = step;
            terminal.say(step);
        }
    }
}
