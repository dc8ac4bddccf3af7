package io.claudeflow.swarm.hivemind.leader.tasks;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.port.SharedMemory;
import io.claudeflow.swarm.hivemind.port.TaskRequests;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.AttemptLog;
import io.claudeflow.swarm.mesh.agent.StepLabel;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.claudeflow.swarm.mesh.memory.StoredLog;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads one page of a task's logs from the shared memory, and reports those as gone that only the ledger knows of. */
final class LogPages {
    /** A page ends once its logs have so many bytes. */
    private static final int PAGE_BYTES = 1 << 20;
    private static final String GONE = "is gone: the shared memory keeps logs for a week, unless it is full, or restarts without persistence";
    private static final String NO_MEMORY = "was not kept; a swarm with spec.memory keeps logs";
    private static final String NOT_REPORTED = "is missing, because the attempt was lost or stopped before its agent had sent one";
    private static final String NO_AGENT = "is in the pod of its Job, because that image has no agent; only a shared memory keeps it when the pod is deleted";

    private final SharedMemory memory;
    private final String uid;
    private final @Nullable Task task;
    private final TaskRequests.LogQuery query;
    /** The logs that the ledger expects, as they are shown if the memory lacks them, by their names in the memory. */
    private final Map<String, TaskRequests.Log> expected = new HashMap<>();

    /** @param position sorts the logs by their last change, and is the cursor of a page */
    private record Listed(String position, String name, int attempt, long bytes) {
        static Listed of(long millis, String name, int attempt, long bytes) {
            // The leading 1 gives all times the same number of digits.
            return new Listed((100_000_000_000_000L + millis) + "-" + name, name, attempt, bytes);
        }
    }

    /** @param task null: the ledger no longer has it */
    LogPages(SharedMemory memory, String uid, @Nullable Task task, TaskRequests.LogQuery query) {
        this.memory = memory;
        this.uid = uid;
        this.task = task;
        this.query = query;
        if (task != null) {
            task.steps().forEach(step -> expect(task, step));
        }
    }

    private void expect(Task known, Step step) {
        var name = AttemptLog.step(uid, step.path()) + "/";
        var label = known.spec().workflow().label(step.path());
        var agent = step.assignment() == null ? null : step.assignment().agentName();
        boolean foreign = known.spec().place() == StepPlace.FOREIGN_JOB && step.begun() > 0;
        if (foreign || agent != null && !step.phase().underWay() && step.stored() < step.begun()) {
            expected.put(name + step.begun(),
                    absent(label, step.begun(), agent, "", foreign ? NO_AGENT : NOT_REPORTED));
        }
        var output = step.output();
        if (output != null) {
            output.pieces(DataPiece.Kind.LOG)
                    .forEach(log -> expected.put(name + log.attempt(),
                            absent(label, log.attempt(), log.attempt() == step.begun() ? agent : null,
                                    log.attempt() == output.attempt() ? output.logTail() : "",
                                    log.digest().isEmpty() ? NO_MEMORY : GONE)));
        }
    }

    private static TaskRequests.Log absent(String label, int attempt, @Nullable String agent, String tail,
            String reason) {
        return new TaskRequests.Log(label, attempt, agent, tail, 0, false,
                (tail.isEmpty() ? "the log " : "these are the last lines, and any earlier output ") + reason);
    }

    /** Fails with NotFound if neither the ledger nor the memory knows the task, and with Unavailable. */
    Future<TaskRequests.Logs> read() {
        return memory.ask(new MemoryCommand.ListLogs(AttemptLog.owner(uid)), MemoryReply.Logs.class)
                .map(all -> all.logs().stream().filter(log -> AttemptLog.belongsTo(uid, log.step())).toList())
                .recover(cause -> sentToMemory() ? unavailable(cause) : Future.succeededFuture(List.of()))
                .compose(stored -> task == null && stored.isEmpty()
                        ? Future.failedFuture(new SwarmException(ErrorCode.NOT_FOUND,
                                "the ledger has no task " + uid
                                        + ", and no shared memory has answered with logs of it"))
                        : page(listed(stored)));
    }

    private boolean sentToMemory() {
        return task != null && task.steps()
                .stream()
                .flatMap(step -> Stream.ofNullable(step.output()))
                .flatMap(output -> output.pieces(DataPiece.Kind.LOG))
                .anyMatch(log -> !log.digest().isEmpty());
    }

    private static <T> Future<T> unavailable(Throwable cause) {
        return Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE,
                "the shared memory, which has the logs, does not answer: " + cause.getMessage(), cause));
    }

    private List<Listed> listed(List<StoredLog> stored) {
        var all = new HashMap<String, Listed>();
        expected.forEach((name, log) -> all.put(name, Listed.of(0, name, log.attempt(), 0)));
        stored.forEach(log -> all.put(log.name(),
                Listed.of(log.updated().toEpochMilli(), log.name(), log.attempt(), log.bytes())));
        expected.forEach((name, log) -> {
            if (!wanted(log)) {
                all.remove(name);
            }
        });
        return all.values()
                .stream()
                .filter(log -> log.position().compareTo(query.after()) > 0)
                .sorted(Comparator.comparing(Listed::position))
                .toList();
    }

    private boolean wanted(TaskRequests.Log log) {
        return query.item() == null || StepLabel.matches(log.step(), query.item());
    }

    private Future<TaskRequests.Logs> page(List<Listed> rest) {
        var ordered = query.last() ? rest.reversed() : rest;
        int count = 0;
        for (long bytes = 0; count < Math.min(query.limit(), ordered.size()) && bytes < PAGE_BYTES; count++) {
            bytes += ordered.get(count).bytes();
        }
        var page = query.last() ? ordered.subList(0, count).reversed() : ordered.subList(0, count);
        var next = query.last() || count == rest.size() ? null : page.getLast().position();
        return texts(page.stream().filter(log -> log.bytes() > 0).map(Listed::name).toList())
                .map(texts -> new TaskRequests.Logs(
                        page.stream().map(log -> shown(log, texts.get(log.name()))).filter(this::wanted).toList(),
                        task == null || task.terminal(), next));
    }

    private Future<Map<String, String>> texts(List<String> names) {
        return names.isEmpty()
                ? Future.succeededFuture(Map.of())
                : memory.ask(new MemoryCommand.ReadLogs(AttemptLog.owner(uid), names), MemoryReply.LogTexts.class)
                        .map(MemoryReply.LogTexts::texts)
                        .recover(LogPages::unavailable);
    }

    private TaskRequests.Log shown(Listed listed, @Nullable String stored) {
        if (stored == null) {
            return expected.getOrDefault(listed.name(), absent("", listed.attempt(), null, "", GONE));
        }
        try {
            var log = AttemptLog.parse(stored);
            var header = log.header();
            return new TaskRequests.Log(header.label(), listed.attempt(), header.agent(), log.text(),
                    header.skippedLines(), header.ended(),
                    header.ended()
                            ? null
                            : "the last lines may be missing, because the attempt still runs, or its agent could not send them");
        } catch (IllegalArgumentException e) {
            return absent("", listed.attempt(), null, "", "cannot be read: " + e.getMessage());
        }
    }
}
