package io.claudeflow.swarm.hivemind.leader.tasks;

import io.claudeflow.swarm.hivemind.ledger.task.StepSummary;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.port.SharedMemory;
import io.claudeflow.swarm.hivemind.port.TaskRequests;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.artifact.ArchivedRuns;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Writes the pages of {@link ArchivedRuns}, and answers from them once the ledger has dropped the task. */
public final class RunArchive {
    private static final int PAGE_RUNS = 1_000;
    private static final int PAGE_BYTES = StoredArchive.PART_BYTES - 1_024;

    private final SharedMemory memory;
    private final String uid;
    private final TaskRequests.ItemQuery query;

    /** @param at the position among the task's steps, which is also the cursor of a client */
    record Run(int at, StepSummary run) {}

    record Page(List<Run> runs) {}

    RunArchive(SharedMemory memory, String uid, TaskRequests.ItemQuery query) {
        this.memory = memory;
        this.uid = uid;
        this.query = query;
    }

    /** The next page after that position. Without {@code whole}, only its keys in the memory are wanted. */
    public static HivemindReply.Runs page(Task task, int after, boolean whole) {
        var json = new StringJoiner(",", "{\"runs\":[", "]}");
        var keys = new ArrayList<String>();
        int at = after + 1;
        for (int runs = 0, bytes = 0; at < task.steps().size() && runs < PAGE_RUNS; at++) {
            var step = task.steps().get(at);
            if (ItemPages.isRun(step)) {
                var run = StepSummary.of(task, step);
                var text = whole ? Json.write(new Run(at, run)) : "";
                bytes += text.getBytes(StandardCharsets.UTF_8).length + 1;
                if (bytes > PAGE_BYTES && runs > 0) {
                    break;
                }
                runs++;
                json.add(text);
                Stream.of(run.resultKey(), run.sourcesKey()).filter(Objects::nonNull).forEach(keys::add);
            }
        }
        return new HivemindReply.Runs(ItemPages.subtasks(task), whole ? json.toString() : "", keys, at - 1,
                at < task.steps().size());
    }

    /** Fails with NotFound if the task has no archive, or not the subtask of the query. */
    Future<TaskRequests.Items> read() {
        return part(0, ArchivedRuns.class).recover(this::withoutArchive).compose(index -> {
            if (index.format() != ArchivedRuns.FORMAT) {
                throw new SwarmException(ErrorCode.INVALID, "the runs of " + uid + " have the format " + index.format()
                        + ", and this release reads " + ArchivedRuns.FORMAT + "; upgrade the swarm");
            }
            ItemPages.requireSubtask(index.subtasks(), query.subtask());
            return read(index, (int) index.lastSteps().stream().filter(last -> last <= query.after()).count());
        });
    }

    /** A swarm without a memory answers in the same way as one that has no such archive. */
    private <T> Future<T> withoutArchive(Throwable cause) {
        return Future.failedFuture(SwarmException.hasCode(cause, ErrorCode.NOT_FOUND) || Bus.hadNoHandler(cause)
                ? new SwarmException(ErrorCode.NOT_FOUND, "there is no task " + uid)
                : cause);
    }

    /** Reads on until a page has a run that the query selects. */
    private Future<TaskRequests.Items> read(ArchivedRuns index, int page) {
        if (page == index.lastSteps().size()) {
            return Future.succeededFuture(new TaskRequests.Items(List.of(), null));
        }
        return part(page + 1, Page.class).compose(stored -> {
            var selected = stored.runs().stream().filter(this::selects).toList();
            if (selected.isEmpty()) {
                return read(index, page + 1);
            }
            var shown = selected.subList(0, Math.min(query.limit(), selected.size()));
            boolean more = shown.size() < selected.size() || page + 1 < index.lastSteps().size();
            return Future.succeededFuture(new TaskRequests.Items(shown.stream().map(Run::run).toList(),
                    more ? String.valueOf(shown.getLast().at()) : null));
        });
    }

    private boolean selects(Run one) {
        return one.at() > query.after() && (query.subtask() == null || query.subtask().equals(one.run().subtask()))
                && (query.phase() == null || query.phase().word().equals(one.run().phase()));
    }

    private <T> Future<T> part(int number, Class<T> type) {
        return memory.ask(new MemoryCommand.ReadPart(uid, ArchivedRuns.ARCHIVE, number), MemoryReply.Bytes.class)
                .map(part -> Json.read(new String(part.decoded(), StandardCharsets.UTF_8), type));
    }
}
