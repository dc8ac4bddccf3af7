package io.claudeflow.swarm.jobs.extract.parts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.kube.KubeWatch;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskPaths;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The latest state of each task of a table. A thread of its own reads the changes. Any thread. */
final class PartWatch implements AutoCloseable, KubeWatch.Listener {
    private final KubeWatch watch;
    private final NavigableMap<Integer, KubeObject> tasks = new TreeMap<>();
    private final Map<String, KubeObject> deleted = new TreeMap<>();
    private final Consumer<Map<Integer, KubeObject>> observer;
    private boolean listed;
    private boolean closed;
    private @Nullable RuntimeException failure;

    /** @param observer gets the tasks by their numbers after each change, also while the command uploads */
    PartWatch(KubeApi api, String namespace, String table, Consumer<Map<Integer, KubeObject>> observer) {
        this.observer = observer;
        watch = new KubeWatch(api, TaskPaths.all(namespace), Map.of("labelSelector", TablePart.LABEL + "=" + table),
                "application/json");
    }

    /** Returns when the tasks that exist are known. */
    void start() throws InterruptedException {
        // Once a virtual thread has waited for a socket, the JVM takes 300 ms longer to exit.
        Thread.ofPlatform().daemon().start(() -> {
            try {
                watch.run(this);
            } catch (RuntimeException e) {
                synchronized (this) {
                    failure = e;
                    notifyAll();
                }
            }
        });
        synchronized (this) {
            while (!listed) {
                awaitChange();
            }
        }
    }

    /** Returns after the next change, or after a second. Throws the failure of the watch. */
    @SuppressWarnings("WaitNotInLoop") // The callers look at the tasks in their own loops.
    synchronized void awaitChange() throws InterruptedException {
        if (failure != null) {
            throw failure;
        }
        wait(Duration.ofSeconds(1).toMillis());
    }

    synchronized @Nullable KubeObject get(int number) {
        return tasks.get(number);
    }

    /** The tasks by their numbers. */
    synchronized NavigableMap<Integer, KubeObject> all() {
        return new TreeMap<>(tasks);
    }

    /** The tasks in their order, and then the last state of those that were deleted during the watch. */
    synchronized List<KubeObject> everSeen() {
        return Stream.concat(tasks.values().stream(), deleted.values().stream()).toList();
    }

    private void remove(Predicate<KubeObject> gone) {
        tasks.values().stream().filter(gone).forEach(task -> deleted.put(task.uid(), task));
        tasks.values().removeIf(gone);
    }

    /** Stores the state of a task, unless a later state of the same task is known already. */
    synchronized void put(KubeObject task) {
        // A list can be older than the creation of a task.
        deleted.remove(task.uid());
        TablePart.of(task)
                .ifPresent(part -> tasks.merge(part.number(), withoutItems(task),
                        (known, _) -> known.uid().equals(task.uid()) && isLater(known, task)
                                ? known
                                : withoutItems(task)));
    }

    private static boolean isLater(KubeObject one, KubeObject other) {
        return one.number("metadata.generation", 0) > other.number("metadata.generation", 0)
                || one.number("status.rerun", 0) > other.number("status.rerun", 0);
    }

    /** Stores a task that the caller has just created or changed, unless the watch has already reported the task with its present spec. */
    synchronized void expect(KubeObject task) {
        if (tasks.values().stream().noneMatch(known -> known.uid().equals(task.uid()) && !isLater(task, known))) {
            put(task);
        }
    }

    /** Removes the names of the items, because otherwise the heap would grow with the size of the table. */
    private static KubeObject withoutItems(KubeObject task) {
        var copy = task.json().<ObjectNode>deepCopy();
        if (copy.at("/spec/subtasks/0") instanceof ObjectNode step) {
            step.remove("items");
        }
        return new KubeObject(copy);
    }

    @Override
    public synchronized boolean list(JsonNode list) {
        var present = KubeObject.itemsOf(list);
        var uids = present.stream().map(KubeObject::uid).collect(Collectors.toSet());
        remove(task -> !uids.contains(task.uid()));
        present.forEach(this::put);
        listed = true;
        return changed();
    }

    @Override
    public synchronized boolean event(String type, JsonNode json) {
        var task = new KubeObject(json);
        if (type.equals("DELETED")) {
            remove(known -> known.uid().equals(task.uid()));
        } else {
            put(task);
        }
        return changed();
    }

    private boolean changed() {
        if (!closed) {
            observer.accept(tasks);
        }
        notifyAll();
        return !closed;
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        watch.close();
    }
}
