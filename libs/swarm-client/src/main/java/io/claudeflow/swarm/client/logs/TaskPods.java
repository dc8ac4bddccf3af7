package io.claudeflow.swarm.client.logs;

import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads a SwarmTask's output from the logs of its pods, which have it at once, but only while they exist. */
final class TaskPods {
    private static final String ANNOTATION = "swarm.claudeflow.io/";

    private final KubeApi api;
    private final PodLogs logs;
    private final KubeObject task;
    private final TaskLines lines;
    private final LogRequest request;
    private final Map<AttemptPrinter.Attempt, List<String>> found = new LinkedHashMap<>();
    private final Set<String> gone = new TreeSet<>();
    private boolean read;

    TaskPods(KubeApi api, LogSink sink, KubeObject task, @Nullable String item) {
        this.api = api;
        this.task = task;
        logs = new PodLogs(api, sink);
        lines = new TaskLines(task.name(), item);
        request = LogRequest.WHOLE.after(task.instant("metadata.creationTimestamp").orElse(null));
    }

    /** Passes on an agent's lines until its log ends. */
    void follow(String agent, BiConsumer<AttemptPrinter.Attempt, String> printer) {
        try {
            logs.lines(task.namespace(), agent, request.follow(true), logLine -> {
                lines.of(logLine).ifPresent(line -> printer.accept(attempt(agent, line), line.text()));
                return true;
            });
        } catch (SwarmException unreadable) {
            // At the task's end its output is read once more, and what is missing is reported then.
        }
    }

    /** The lines of each attempt, in the order in which the attempts began to print. They are read at the first call. */
    Map<AttemptPrinter.Attempt, List<String>> attempts() {
        if (!read) {
            read = true;
            var timed = new ArrayList<TaskLines.Timed>();
            agents().forEach(
                    agent -> read(agent, request.timed(), line -> lines.timed(agent, line).ifPresent(timed::add)));
            timed.sort(Comparator.comparing(TaskLines.Timed::at));
            timed.forEach(one -> add(attempt(one.agent(), one.line()), one.line().text()));
            if (task.texts("status.assignedAgents").isEmpty() && !task.text("status.jobName").isEmpty()) {
                api.pods(task.namespace(), ANNOTATION + "task=" + task.ledgerUid()).forEach(this::readJobWithoutAgent);
            }
        }
        return found;
    }

    /** The pods whose logs {@link #attempts} could not read. */
    Set<String> gone() {
        return gone;
    }

    private void readJobWithoutAgent(KubeObject pod) {
        var annotations = pod.map("metadata.annotations");
        var attempt = new AttemptPrinter.Attempt(pod.name(),
                Integer.parseInt(annotations.getOrDefault(ANNOTATION + "attempt", "1")),
                label(annotations.getOrDefault(ANNOTATION + "step-path", "")));
        if (lines.wants(attempt.label())) {
            read(pod.name(), LogRequest.WHOLE, line -> add(attempt, line));
        }
    }

    /** @param path empty, {@code sub/NAME}, or {@code sub/NAME/INDEX} */
    private String label(String path) {
        var parts = path.split("/", -1);
        return task.json()
                .at("/spec/subtasks")
                .valueStream()
                .filter(subtask -> parts.length > 1 && subtask.path("name").asText().equals(parts[1]))
                .map(subtask -> parts.length == 2
                        ? parts[1]
                        : parts[1] + "/" + subtask.at("/items/" + parts[2]).asText())
                .findFirst()
                .orElse("");
    }

    private void add(AttemptPrinter.Attempt attempt, String line) {
        found.computeIfAbsent(attempt, _ -> new ArrayList<>()).add(line);
    }

    private static AttemptPrinter.Attempt attempt(String agent, TaskLines.Line line) {
        return new AttemptPrinter.Attempt(agent, line.attempt(), line.label());
    }

    private void read(String pod, LogRequest what, Consumer<String> each) {
        try {
            logs.lines(task.namespace(), pod, what, line -> {
                each.accept(line);
                return true;
            });
        } catch (SwarmException e) {
            // A container that has not started has no log either.
            if (!e.code().equals(ErrorCode.NOT_FOUND) && !e.code().equals(ErrorCode.INVALID)) {
                throw e;
            }
            gone.add(pod);
        }
    }

    /** After a retry these are all agents of the namespace, because the status does not name earlier ones. */
    private Set<String> agents() {
        var agents = new TreeSet<>(task.texts("status.assignedAgents"));
        if (task.number("status.attempts", 0) > 1) {
            api.pods(task.namespace(), "component=agent").forEach(pod -> agents.add(pod.name()));
        }
        return agents;
    }
}
