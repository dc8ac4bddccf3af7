package io.claudeflow.swarm.client.logs;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.RecordedData;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.client.task.TaskPaths;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.client.task.Templates;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.memory.TaskData;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Prints a task's output, attempt by attempt. The output comes from the hive-mind's API. Missing output of a SwarmTask is taken from the
 * logs of its pods, and output that the pods do not have either is reported as gone.
 */
public final class TaskLog {
    private static final Duration STATUS_INTERVAL = Duration.ofMillis(200);
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(1);

    private final KubeApi api;
    private final LogSink sink;
    private final String name;
    private final Source source;
    private final @Nullable String item;
    private final AttemptPrinter printer;
    private @Nullable KubeObject resource;
    private @Nullable TaskPods pods;

    /** Reads {@code /v1/tasks/UID/logs} with a query. */
    @FunctionalInterface
    public interface Source {
        JsonNode page(Map<String, String> query) throws InterruptedException;
    }

    /**
     * @param resource null: it is not a SwarmTask, and its name is a UID
     * @param item a subtask, an item, or both with a slash between them; null: all
     * @param prefix whether each line begins with its agent, attempt and item
     */
    public TaskLog(KubeApi api, LogSink sink, String name, @Nullable KubeObject resource, Source source,
            @Nullable String item, boolean prefix) {
        this.api = api;
        this.sink = sink;
        this.name = name;
        this.resource = resource;
        this.source = source;
        this.item = item;
        printer = new AttemptPrinter(sink, prefix);
    }

    /** Returns the log of the task with that name or UID. Throws Invalid for a template, which has no output. */
    public static TaskLog of(KubeApi api, String namespace, LogSink sink, String name, Source source,
            @Nullable String item, boolean prefix) {
        var resource = new Tasks(api, namespace).find(name).orElse(null);
        Templates.refuse(resource);
        TablePart.noteOnLateRows(resource).or(() -> noteOnManyPrompts(resource)).ifPresent(sink::say);
        return new TaskLog(api, sink, name, resource, source, item, prefix);
    }

    private static Optional<String> noteOnManyPrompts(@Nullable KubeObject task) {
        return Optional.ofNullable(task)
                .map(known -> known.json().path("spec"))
                .filter(spec -> spec.path("subtasks")
                        .valueStream()
                        .anyMatch(subtask -> subtask.path("items").size() > TaskData.LOGGED_PROMPTS
                                && subtask.path("executor").asText(spec.path("executor").asText()).equals("llm")))
                .map(_ -> "After the first " + TaskData.LOGGED_PROMPTS
                        + " items, a prompt without a shell has a log only if it fails. To read the conversations: swarm task chat "
                        + Objects.requireNonNull(task).name());
    }

    /** Prints all output so far. */
    public void print() throws InterruptedException {
        print(false);
    }

    /** Prints the output of the newest attempts. */
    public void printNewest() throws InterruptedException {
        print(true);
    }

    private void print(boolean newest) throws InterruptedException {
        var task = resource;
        pods = task == null ? null : new TaskPods(api, sink, task, item);
        int stored = read(newest, this::show).logs();
        long recorded = task == null ? 0 : RecordedData.of(task.json().path("status"), DataPiece.Kind.LOG).pieces();
        boolean lacking = stored == 0 || item == null && !newest && stored < recorded;
        if (task != null && (lacking || TaskEnd.of(task).isEmpty())) {
            var _ = showPods(_ -> true);
        }
        if (item == null && lacking && printer.attempts() < recorded) {
            sink.say("swarm: " + (recorded - printer.attempts()) + " of the task's " + recorded
                    + " logs are gone: only a shared memory keeps them, for a week");
        } else if (printer.attempts() == 0) {
            sink.say(nothing());
        }
    }

    private String nothing() {
        if (resource != null && !resource.text("spec.schedule.cron").isEmpty()) {
            return name + " is a schedule, and each of its runs is a task with its own output; see: swarm task list";
        }
        if (pods != null && !pods.gone().isEmpty()) {
            return "no output of " + name + " is stored, and the log of " + String.join(", ", pods.gone()) + " is gone";
        }
        return "there is no output of " + name
                + (item == null ? "" : " for the item " + item + "; see: swarm task items " + name);
    }

    private void show(JsonNode log) {
        var attempt = AttemptPrinter.Attempt.of(log);
        boolean complete = log.path("complete").asBoolean();
        if (complete || !showPods(attempt::mayBe)) {
            printer.stored(log);
            if (!complete) {
                printer.note(attempt, log.path("message").asText());
            }
        }
    }

    /** Prints the wanted attempts from the pods' logs, and returns whether the pods had any of them. */
    private boolean showPods(Predicate<AttemptPrinter.Attempt> wanted) {
        if (pods == null) {
            return false;
        }
        var attempts = pods.attempts().entrySet().stream().filter(attempt -> wanted.test(attempt.getKey())).toList();
        var reading = printer.reading();
        attempts.forEach(attempt -> attempt.getValue().forEach(line -> reading.accept(attempt.getKey(), line)));
        return !attempts.isEmpty();
    }

    private record Read(int logs, boolean ended) {}

    /** A SwarmTask's pods may still have its output when the API cannot be reached. */
    private Read read(boolean newest, Consumer<JsonNode> each) throws InterruptedException {
        var query = new HashMap<>(newest ? Map.of("page", "last") : Map.of("limit", "500"));
        if (item != null) {
            query.put("item", item);
        }
        int logs = 0;
        try {
            while (true) {
                var page = source.page(query);
                page.path("logs").forEach(each);
                logs += page.path("logs").size();
                if (!page.has("next") || sink.closed()) {
                    return new Read(logs, page.path("ended").asBoolean());
                }
                query.put("after", page.path("next").asText());
            }
        } catch (SwarmException e) {
            if (resource == null) {
                throw e;
            }
            if (!e.code().equals(ErrorCode.NOT_FOUND)) {
                sink.say("swarm: the stored logs cannot be read now, so only those of the pods are shown: "
                        + e.getMessage());
            }
            return new Read(logs, false);
        }
    }

    /** Prints until the task has ended and all its output is shown. */
    public void follow() throws InterruptedException {
        var task = resource;
        if (task == null) {
            while (!sink.closed() && !read(false, printer::stored).ended()) {
                Thread.sleep(LOG_INTERVAL);
            }
        } else if (TaskEnd.of(task).isEmpty()) {
            var _ = read(false, this::showIfComplete);
            resource = followPods(task);
        }
        print();
    }

    private void showIfComplete(JsonNode log) {
        if (log.path("complete").asBoolean()) {
            printer.stored(log);
        }
    }

    private KubeObject followPods(KubeObject first) throws InterruptedException {
        var live = new TaskPods(api, sink, first, item);
        var followed = new HashSet<String>();
        var task = first;
        while (TaskEnd.of(task).isEmpty() && !sink.closed()) {
            var refusal = TaskEnd.refusal(task);
            if (refusal.isPresent()) {
                throw refusal.get();
            }
            for (var agent : task.texts("status.assignedAgents")) {
                if (followed.add(agent)) {
                    Thread.ofVirtual().start(() -> live.follow(agent, printer.reading()));
                }
            }
            Thread.sleep(STATUS_INTERVAL);
            task = new KubeObject(api.get(TaskPaths.of(first)));
        }
        return task;
    }
}
