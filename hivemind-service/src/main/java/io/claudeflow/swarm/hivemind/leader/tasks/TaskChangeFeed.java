package io.claudeflow.swarm.hivemind.leader.tasks;

import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.TailTasks;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;

/**
 * Requests that wait for changes of tasks, as the mesh operators send them. A wide task changes with each of its items, so its progress alone ends a
 * request only after {@link #PROGRESS_MILLIS}. Any other change, such as the end of that task, does so at once.
 */
public final class TaskChangeFeed {
    /** Most waiting readers; the two mesh operators need two. */
    static final int MAX_READERS = 64;
    /** Most changes in one answer, except in the complete first one. */
    static final int MAX_PAGE = 2_000;

    /** A status shows the progress only once a second. */
    static final long PROGRESS_MILLIS = 300;
    /** A task with more steps is wide. */
    static final int WIDE_STEPS = 32;

    private final LedgerView view;
    private final List<Reader> readers = new ArrayList<>();

    private record Reader(TailTasks query, long since, Promise<HivemindReply> promise) {}

    public TaskChangeFeed(LedgerView view) {
        this.view = view;
    }

    public Future<HivemindReply> read(TailTasks query, long now) {
        var reader = new Reader(query, now, Promise.promise());
        if (!answer(reader, now)) {
            if (readers.size() >= MAX_READERS) {
                return Future.failedFuture(new SwarmException(ErrorCode.EXHAUSTED,
                        MAX_READERS + " readers tail the ledger already: try again later"));
            }
            readers.add(reader);
        }
        return reader.promise().future();
    }

    /** Answers readers for which there are changes, or whose time is over. */
    public void wake(long now) {
        readers.removeIf(reader -> answer(reader, now));
    }

    private boolean answer(Reader reader, long now) {
        long from = reader.query().fromSeq();
        var changes = view.changes(from, Math.clamp(reader.query().max(), 1, MAX_PAGE));
        if (changes == null) {
            reader.promise().complete(new HivemindReply.Resync(view.seq()));
            return true;
        }
        boolean complete = from <= 0 && view.seq() > 0;
        long waited = now - reader.since();
        boolean urgent = complete || !changes.gone().isEmpty()
                || !changes.tasks().stream().allMatch(TaskChangeFeed::canWait);
        if (urgent || !changes.tasks().isEmpty() && waited >= PROGRESS_MILLIS
                || waited >= reader.query().longest().toMillis()) {
            reader.promise()
                    .complete(new HivemindReply.TaskPage(changes.tasks().stream().map(view::state).toList(),
                            changes.gone(), changes.next()));
            return true;
        }
        return false;
    }

    /** The mesh operator has to create the Jobs of a task as soon as they are wanted. */
    private static boolean canWait(Task task) {
        return task.phase() == TaskPhase.RUNNING && task.steps().size() > WIDE_STEPS && !task.spec().place().job();
    }

    /** Answers all readers, because the leader's term is over. */
    public void close() {
        readers.forEach(reader -> reader.promise().complete(new HivemindReply.NotLeader(-1)));
        readers.clear();
    }
}
