package io.claudeflow.swarm.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.connection.SwarmConnection;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.kube.KubeWatch;
import io.claudeflow.swarm.client.kube.PagedList;
import io.claudeflow.swarm.client.resource.ConditionSeverity;
import io.claudeflow.swarm.client.service.EventReader;
import io.claudeflow.swarm.jobs.history.TaskRow;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The one stream of a browser's tab, with a JSON object on each line: the SwarmCluster, its agents and tasks, each as a list and then as
 * changes, and the hive-mind's events of the last hour. Each source has a virtual thread that waits while the browser is slow, and that
 * connects again after a failure.
 */
final class ChangeStream {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final String FEED_TYPES = "task.submitted,task.completed,task.failed,task.cancelled,agent,decision";
    private static final int FEED_EVENTS = 12;

    private final SwarmConnection swarm;
    private final HttpServerResponse response;
    private final EventReader events = new EventReader(this::event);
    private volatile boolean closed;
    private volatile String clusterUid = "";

    /** @param whole whether the items replace all earlier ones */
    private record Changed(String source, boolean whole, List<?> items, List<String> removed) {}

    private record Happened(String source, JsonNode event) {}

    /** @param latest the newest first */
    private record Latest(String source, List<JsonNode> latest) {}

    /** Holds until the next message of that source. */
    private record Failed(String source, String error) {}

    /**
     * @param problems the conditions that {@code swarm status} would report
     * @param selection the options with which a command reaches this swarm
     */
    private record Cluster(String uid, String name, String namespace, String topology, JsonNode status,
            List<KubeObject.Condition> problems, String selection) {}

    private record Agent(String uid, String name, String type, String phase, String message) {}

    @FunctionalInterface
    private interface Source {
        void read() throws InterruptedException;
    }

    @FunctionalInterface
    private interface Receiver {
        /** Returns whether the browser is still there. */
        boolean changed(boolean whole, List<KubeObject> present, List<KubeObject> removed);
    }

    ChangeStream(SwarmConnection swarm, HttpServerResponse response) {
        this.swarm = swarm;
        this.response = response;
    }

    void start() {
        response.setChunked(true)
                .putHeader("Content-Type", "application/x-ndjson")
                .putHeader("Cache-Control", "no-store")
                .putHeader("X-Accel-Buffering", "no");
        var threads = List.of(
                follow("cluster",
                        () -> watch("cluster", "swarmclusters", cluster -> cluster.name().equals(swarm.name()),
                                this::cluster)),
                follow("agents", () -> watch("agents", "swarmagents", this::belongs, ChangeStream::agent)),
                follow("tasks", this::watchTasks),
                follow("events", this::readEvents));
        response.closeHandler(_ -> {
            closed = true;
            threads.forEach(Thread::interrupt);
        });
    }

    private Thread follow(String name, Source source) {
        return Thread.ofVirtual().name("console-" + name).start(() -> {
            try {
                while (!closed) {
                    try {
                        source.read();
                    } catch (SwarmException e) {
                        send(new Failed(name, e.getMessage()));
                    }
                    Thread.sleep(PAUSE);
                }
            } catch (InterruptedException e) {
                closed = true;
            }
        });
    }

    private void watch(String source, String plural, Predicate<KubeObject> shown, Function<KubeObject, ?> item) {
        watch(plural, shown, (whole, present, removed) -> send(source, whole, present, removed, item));
    }

    /** The page gets each task, and in addition one row for all parts of a table. */
    private void watchTasks() {
        var tables = new TableRows();
        watch("swarmtasks", this::belongs, (whole, present, removed) -> {
            var changed = tables.update(whole, present, removed);
            return send("tasks", whole, present, removed, task -> TaskRow.ofResource(task, ""))
                    && (!whole && changed.isEmpty() || send(new Changed("tables", whole, changed, List.of())));
        });
    }

    private boolean send(String source, boolean whole, List<KubeObject> present, List<KubeObject> removed,
            Function<KubeObject, ?> item) {
        return send(new Changed(source, whole, present.stream().map(item).toList(),
                removed.stream().map(KubeObject::ledgerUid).toList()));
    }

    private void watch(String plural, Predicate<KubeObject> shown, Receiver receiver) {
        clusterUid = swarm.cluster().uid();
        try (var watch = new KubeWatch(swarm.api(), swarm.path(plural), Map.of(), "application/json")) {
            watch.runWithOutlines(new KubeWatch.Listener() {
                @Override
                public boolean list(JsonNode list) {
                    return receiver.changed(true, KubeObject.itemsOf(list).stream().filter(shown).toList(), List.of());
                }

                @Override
                public boolean event(String type, JsonNode json) {
                    var object = new KubeObject(PagedList.outline(json));
                    return type.equals("DELETED") || !shown.test(object)
                            ? receiver.changed(false, List.of(), List.of(object))
                            : receiver.changed(false, List.of(object), List.of());
                }
            });
        }
    }

    /** An object that no cluster has taken yet is shown unless it names another one. */
    private boolean belongs(KubeObject object) {
        var uid = object.text("status.clusterUid");
        var named = object.text("spec.clusterRef");
        return uid.isEmpty() ? named.isEmpty() || named.equals(swarm.name()) : uid.equals(clusterUid);
    }

    private Cluster cluster(KubeObject cluster) {
        return new Cluster(cluster.uid(), cluster.name(), cluster.namespace(), cluster.text("spec.topology"),
                cluster.json().path("status").isObject()
                        ? cluster.json().path("status")
                        : JsonNodeFactory.instance.objectNode(),
                ConditionSeverity.notFine(cluster), swarm.api().selection(cluster.namespace()));
    }

    private static Agent agent(KubeObject agent) {
        return new Agent(agent.uid(), agent.name(), agent.text("spec.type"), agent.text("status.phase"),
                agent.condition("Ready").map(KubeObject.Condition::message).orElse(""));
    }

    /**
     * Sends the past events, then the list of the clients' tasks, and then new events. The page waits for that list, so that it does not
     * show the past as the present.
     */
    private void readEvents() throws InterruptedException {
        var _ = swarm.on(() -> sendLatest() && swarm.hivemind().events(Map.of("since", "1h", "follow", "false"), events)
                && listTasks(false)
                && swarm.hivemind().events(Map.of("since", "1h"), events), "hivemind");
    }

    /** The overview shows these at once, because the steps of a busy hour take many seconds to read. */
    private boolean sendLatest() {
        var latest = new ArrayDeque<JsonNode>();
        var _ = swarm.hivemind()
                .events(Map.of("since", "1h", "follow", "false", "type", FEED_TYPES),
                        new EventReader((kind, event) -> {
                            if (kind.isEmpty()) {
                                latest.addFirst(event);
                            }
                            if (latest.size() > FEED_EVENTS) {
                                latest.removeLast();
                            }
                            return !closed;
                        }));
        return send(new Latest("events", List.copyOf(latest)));
    }

    /** @param whole events were missed, so the page has to drop what it has derived from earlier ones */
    private boolean listTasks(boolean whole) {
        var rows = new ArrayList<TaskRow>();
        try {
            swarm.hivemind()
                    .each("/v1/tasks", Map.of("submitter", "all"), "tasks",
                            task -> rows.add(TaskRow.ofLedger(task, "")));
        } catch (InterruptedException e) {
            closed = true;
        }
        return send(new Changed("events", whole, rows, List.of()));
    }

    private boolean event(String kind, JsonNode event) {
        return kind.equals("resync") ? listTasks(true) : send(new Happened("events", event));
    }

    /** Returns whether the browser is still there. */
    private boolean send(Object message) {
        try {
            if (!closed) {
                var written = response.write(Json.write(message) + "\n");
                if (response.writeQueueFull()) {
                    written.toCompletionStage().toCompletableFuture().get();
                }
            }
        } catch (InterruptedException | ExecutionException e) {
            closed = true;
        }
        return !closed;
    }
}
