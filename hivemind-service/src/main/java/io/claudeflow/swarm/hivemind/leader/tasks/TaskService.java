package io.claudeflow.swarm.hivemind.leader.tasks;

import io.claudeflow.swarm.hivemind.leader.callers.CallerAuthenticator;
import io.claudeflow.swarm.hivemind.leader.dispatch.PlacementReport;
import io.claudeflow.swarm.hivemind.leader.llm.Divisions;
import io.claudeflow.swarm.hivemind.leader.term.LedgerWaiters;
import io.claudeflow.swarm.hivemind.leader.term.TermProposer;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.TaskWarnings;
import io.claudeflow.swarm.hivemind.ledger.client.ClientTask;
import io.claudeflow.swarm.hivemind.ledger.patch.VoteSummary;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.port.SharedMemory;
import io.claudeflow.swarm.hivemind.port.TaskRequests;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.ExecutorType;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply.Submitted.Outcome;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskPlacement;
import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import io.claudeflow.swarm.taskjson.TaskPlanner;
import io.claudeflow.swarm.taskjson.TaskSource;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Requests of clients without a stream. Each request id is a session with a single request, so a repeated request is the same task, even
 * under a new leader.
 */
public final class TaskService implements TaskRequests {
    /** How often a change is tried when concurrent changes get in its way. */
    private static final int CHANGES = 3;
    /** The most conversations in one answer. Each has up to 64 KiB. */
    private static final int CONVERSATIONS = 256;
    private static final Comparator<Task> BY_ORDER = Comparator.comparingLong(task -> task.birth().order());

    private final LedgerView view;
    private final TermProposer log;
    private final CallerAuthenticator callers;
    private final TaskSubmissions submissions;
    private final PlacementReport placements;
    private final SharedMemory memory;
    private final LedgerWaiters<Task> waiters;

    public TaskService(LedgerView view, TermProposer log, CallerAuthenticator callers, TaskSubmissions submissions,
            PlacementReport placements, SharedMemory memory, long now) {
        this.memory = memory;
        this.view = view;
        this.log = log;
        this.callers = callers;
        this.submissions = submissions;
        this.placements = placements;
        waiters = new LedgerWaiters<>(now, Task::uid, view::task);
    }

    @Override
    public Caller caller(String token) {
        var who = callers.of(token);
        return new Caller(who.submitter(), who.agentUid() == null);
    }

    @Override
    public Future<Submitted> submit(Caller caller, Draft draft, Duration wait) {

        var uid = new ClientTask(draft.requestId(), 1).uid();
        var about = submissions.about(uid, draft.name(), caller.submitter(), submissions.withFullName(draft.spec()),
                draft.traceparent(), caller.name());
        return submissions.submit(about)
                .recover(cause -> Future.failedFuture(unsure(cause, draft)))
                .compose(result -> switch (result) {
                    case LedgerResult.Submitted(var outcome, _) ->
                        submitted(uid, draft, outcome == Outcome.ACCEPTED, wait);
                    case LedgerResult.Refused(var code, _) when code.equals(ErrorCode.FORBIDDEN) -> failed(code,
                            "requestId: " + draft.requestId() + " is another submitter's: choose a new one");
                    case LedgerResult.Refused(var code, var message) -> failed(code, message);
                    case LedgerResult.Done _,LedgerResult.Verdict _,LedgerResult.Receipt _,LedgerResult.Registered _ ->
                        failed(ErrorCode.INTERNAL, "the ledger has answered something else than asked");
                });
    }

    private Future<Submitted> submitted(String uid, Draft draft, boolean created, Duration wait) {
        var task = view.task(uid);
        if (task == null) {
            return failed(FORGOTTEN, forgotten(uid));
        }
        if (!same(task, draft)) {
            return failed(CONFLICT, "requestId: " + draft.requestId()
                    + " was used for another task: a repeated request is the same in every field, a new task has a new id");
        }
        // The task is stored, so the request succeeds even if waiting for its end fails.
        return waiters.until(task, wait, Task::terminal)
                .recover(_ -> Future.succeededFuture(Objects.requireNonNullElse(view.task(uid), task)))
                .map(last -> new Submitted(seen(last), created));
    }

    private static Throwable unsure(Throwable cause, Draft draft) {
        return cause instanceof SwarmException known && known.code().equals(ErrorCode.INDETERMINATE)
                ? new SwarmException(ErrorCode.INDETERMINATE,
                        "whether the task was stored is not known: send the same again"
                                + " with requestId " + draft.requestId() + ", it stays one task",
                        cause)
                : cause;
    }

    private static boolean same(Task known, Draft draft) {
        var spec = known.spec();
        return spec.script().equals(draft.spec().script()) && spec.parameters().equals(draft.spec().parameters())
                && spec.environment().equals(draft.spec().environment())
                && spec.workflow().submitted().equals(draft.spec().workflow())
                && (draft.name().isEmpty() || known.about().name().equals(draft.name()));
    }

    @Override
    public Future<Seen> read(Caller caller, String uid, Duration wait) {
        return find(caller, uid).compose(task -> waiters.until(task, wait, Task::terminal)).map(this::seen);
    }

    @Override
    public Future<TaskPlacement> placement(Caller caller, String uid) {
        var task = view.task(uid);
        if (caller.person() && task != null && task.about().origin() == TaskOrigin.KUBERNETES) {
            return Future.succeededFuture(placements.of(task));
        }
        return find(caller, uid).map(placements::of);
    }

    @Override
    public Page list(Caller caller, Query query) {
        if (query.everybody() && !caller.person()) {
            throw new SwarmException(ErrorCode.FORBIDDEN,
                    "submitter: only people may list the tasks of all submitters");
        }
        long ended = query.since() == null ? Long.MIN_VALUE : log.now() - query.since().toMillis();
        long before = query.after() == null ? Long.MAX_VALUE : query.after();
        // The ledger may have very many tasks: only one page of them is ever sorted.
        var newest = new PriorityQueue<>(BY_ORDER);
        for (var task : view.tasks()) {
            if (task.birth().order() < before
                    && (query.everybody() ? task.about().origin() == TaskOrigin.CLIENT : theirs(task, caller))
                    && (task.outcome() == null || task.outcome().time() >= ended)
                    && (query.name() == null || query.name().equals(task.about().name()))
                    && (query.phase() == null || query.phase() == task.phase())) {
                newest.add(task);
                if (newest.size() > query.limit() + 1) {
                    newest.remove();
                }
            }
        }
        boolean more = newest.size() > query.limit();
        if (more) {
            newest.remove();
        }
        var shown = newest.stream().sorted(BY_ORDER.reversed()).toList();
        return new Page(shown.stream().map(this::seen).toList(),
                more ? (Long) shown.getLast().birth().order() : null);
    }

    @Override
    public Future<Seen> cancel(Caller caller, String uid, String reason) {
        return find(caller, uid)
                .compose(task -> task.terminal()
                        ? Future.succeededFuture(task)
                        : written(new LedgerCommand.Cancel(uid, reason)).compose(_ -> find(caller, uid)))
                .map(this::seen);
    }

    @Override
    public Future<Seen> retry(Caller caller, String uid, Retry retry) {
        return find(caller, uid).compose(task -> {
            long generation = task.about().generation();
            boolean outdated = retry.generation() != null && retry.generation() != generation;
            if (!task.terminal() && !outdated && !retry.items().isEmpty()) {
                return failed(ErrorCode.INVALID, "items: the task has not ended; wait for its end, and try again");
            }
            if (!task.terminal() || outdated) {
                return TaskScripts.changed(task.spec(), retry.corrections()).isEmpty()
                        ? Future.succeededFuture(task)
                        : failed(ErrorCode.INVALID,
                                "corrections: the task has not ended, or somebody has retried it meanwhile; read it, and try again");
            }
            if (!retry.corrections().isEmpty()) {
                // Only those who could submit the corrected task may correct it.
                var _ = TaskPlanner
                        .plan(TaskScripts.corrected(task.spec(), retry.corrections()),
                                TaskSource.client(caller.person()))
                        .orThrow();
            }
            return accepted(submissions.rerun(new HivemindCommand.RerunTask(uid, generation + 1, retry.all(),
                    retry.parameters(), retry.budget().over(task.spec().llm().budget()), retry.corrections(),
                    retry.items())))
                    .compose(_ -> find(caller, uid));
        }).map(this::seen);
    }

    @Override
    public Future<Items> items(Caller caller, String uid, ItemQuery query) {
        if (caller.person() && view.task(uid) == null) {
            return new RunArchive(memory, uid, query).read();
        }
        return (caller.person() ? ofAnybody(caller, uid) : find(caller, uid)).map(task -> ItemPages.of(task, query));
    }

    @Override
    public Future<Logs> logs(Caller caller, String uid, LogQuery query) {
        return caller.person()
                ? new LogPages(memory, uid, view.task(uid), query).read()
                : find(caller, uid).compose(task -> new LogPages(memory, uid, task, query).read());
    }

    @Override
    public Future<Seen> change(Caller caller, String uid, Change change) {
        return change(caller, uid, change, CHANGES).map(this::seen);
    }

    @Override
    public Future<Conversations> conversations(Caller caller, String uid) {
        return ofAnybody(caller, uid).map(task -> new Conversations(seen(task), view.tasks()
                .stream()
                .filter(one -> one.uid().equals(uid) || one.uid().startsWith(uid + "/"))
                .sorted(BY_ORDER)
                .flatMap(TaskService::conversations)
                .limit(CONVERSATIONS)
                .toList()));
    }

    private static Stream<Conversation> conversations(Task task) {
        return task.steps()
                .stream()
                .filter(step -> step.checkpoint() != null
                        && task.spec().at(step.path()).executor().equals(ExecutorType.LLM.word()))
                .flatMap(step -> Stream.ofNullable(step.checkpoint())
                        .map(checkpoint -> new Conversation(task.uid(), task.about().name(), step.path(),
                                new String(checkpoint.data().bytes(), StandardCharsets.UTF_8))));
    }

    @Override
    public Future<Seen> decide(Caller caller, String uid, String id, boolean approved, String reason) {
        // Without records of language models, no call waits.
        return ofAnybody(caller, uid)
                .compose(_ -> view.llm().isEmpty()
                        ? failed(ErrorCode.NOT_FOUND, "no call waits for approval")
                        : written(new LedgerCommand.DecideApproval(uid, id, approved,
                                caller.name().isEmpty() ? caller.submitter() : caller.name(), reason, true)))
                .compose(_ -> ofAnybody(caller, uid))
                .map(this::seen);
    }

    private Future<Task> ofAnybody(Caller caller, String uid) {
        if (!caller.person()) {
            return failed(ErrorCode.FORBIDDEN, "only people may read conversations and decide about approvals");
        }
        var task = view.task(uid);
        return task == null ? failed(ErrorCode.NOT_FOUND, "there is no task " + uid) : Future.succeededFuture(task);
    }

    /** A change counts only if its generation is the newest: of two concurrent changes, the one that lost is tried again. */
    private Future<Task> change(Caller caller, String uid, Change change, int tries) {
        return find(caller, uid).compose(task -> {
            boolean suspend = change.suspend() == null ? task.suspended() : change.suspend();
            int priority = change.priority() == null ? task.spec().priority() : change.priority();
            if (task.terminal() || task.suspended() == suspend && task.spec().priority() == priority) {
                return Future.succeededFuture(task);
            }
            return tries == 0
                    ? failed(ErrorCode.UNAVAILABLE, "others change the task at the same time: try again")
                    : written(new LedgerCommand.Update(uid, task.about().generation() + 1, suspend, priority))
                            .compose(_ -> change(caller, uid, change, tries - 1));
        });
    }

    private Future<LedgerResult> written(LedgerCommand command) {
        return accepted(log.submit(command));
    }

    private static Future<LedgerResult> accepted(Future<LedgerResult> written) {
        return written
                .compose(result -> result instanceof LedgerResult.Refused(var code, var message)
                        ? failed(code, message)
                        : Future.succeededFuture(result));
    }

    private Future<Task> find(Caller caller, String uid) {
        var task = view.task(uid);
        if (task != null && (theirs(task, caller) || caller.person() && task.about().origin() == TaskOrigin.CLIENT)) {
            return Future.succeededFuture(task);
        }
        return task == null && view.forgotten(uid)
                ? failed(FORGOTTEN, forgotten(uid))
                : failed(ErrorCode.NOT_FOUND, "there is no task " + uid + " of " + caller.submitter());
    }

    /** SwarmTasks are excluded: a change here would not reach their resource in Kubernetes. */
    private static boolean theirs(Task task, Caller caller) {
        return task.about().origin() == TaskOrigin.CLIENT && task.about().submitter().equals(caller.submitter());
    }

    private Seen seen(Task task) {
        int left = task.spec().retries().limit() - task.root().charged();
        return new Seen(view.state(task), task.spec().priority(), Math.max(0, left), task.about().traceparent(),
                task.about().submitter(),
                task.spec().strategy() == Strategy.CONSENSUS ? VoteSummary.of(task, view.decision(task.uid())) : null,
                task.about().submittedBy(), TaskWarnings.isResultCut(task),
                Divisions.summary(task, view));
    }

    private static String forgotten(String uid) {
        return "task " + uid
                + " has ended, and the ledger has forgotten how: it keeps an hour of them, at most 10,000 and 64 MiB";
    }

    private static <T> Future<T> failed(ErrorCode code, @Nullable String sentence) {
        return Future.failedFuture(new SwarmException(code, String.valueOf(sentence)));
    }

    /** A task has ended: answers the requests that wait for it. */
    public void ended(Task task) {
        waiters.changed(task);
    }

    public void tick(long now) {
        waiters.tick(now);
    }

    public void end() {
        waiters.close();
    }
}
