package io.claudeflow.swarm.hivemind.port;

import io.claudeflow.swarm.hivemind.ledger.patch.DivisionSummary;
import io.claudeflow.swarm.hivemind.ledger.patch.VoteSummary;
import io.claudeflow.swarm.hivemind.ledger.task.StepSummary;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.ErrorCode.Blame;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.PersonName;
import io.claudeflow.swarm.mesh.hivemind.SubtaskState;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskPlacement;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Requests about tasks to the leader, from clients without a stream. Call on the hive-mind's context. An object is valid for one term;
 * afterwards every call fails with {@code Unavailable}.
 *
 * <p>All failures are SwarmExceptions. An agent finds only its own tasks. A SwarmTask is {@code NotFound}, because it belongs to Kubernetes.
 * {@code Forgotten}: the task has ended, and its result is no longer in the ledger. The number of waiting requests is limited: beyond it
 * {@code Exhausted}.
 */
public interface TaskRequests {
    ErrorCode FORGOTTEN = new ErrorCode("Forgotten", Blame.USER);
    /** The request id was used before for another task. */
    ErrorCode CONFLICT = new ErrorCode("Conflict", Blame.USER);

    /** An agent submits a task that no agent matches to which it may hand work. */
    ErrorCode TOPOLOGY_FORBIDS = new ErrorCode("TopologyForbids", Blame.USER);

    /** The owner of a token. Throws Unauthenticated, Forbidden, or Unavailable when its key is not trusted yet. */
    Caller caller(String token);

    /**
     * Stores a task, once for each request id, and waits for its end, at most {@code wait}. Fails with {@code Invalid}, {@code Forbidden},
     * {@code Conflict}, {@code Exhausted}, {@code Unavailable}, and with {@code Indeterminate} when it is unknown whether the task was
     * stored: then repeat the same request. Succeeds if the task is stored, even if the leader's term ends during the wait.
     */
    Future<Submitted> submit(Caller caller, Draft draft, Duration wait);

    /** A task once it has ended, or its present state after {@code wait}. */
    Future<Seen> read(Caller caller, String uid, Duration wait);

    /** Which agents do a task now, and why the rest of it waits. People may ask about SwarmTasks too. */
    Future<TaskPlacement> placement(Caller caller, String uid);

    /** The caller's tasks that are still in the ledger, newest first; for a person, on request, those of all clients. */
    Page list(Caller caller, Query query);

    /** Cancels a task; one that has ended stays as it is. Idempotent. */
    Future<Seen> cancel(Caller caller, String uid, String reason);

    /** Runs a task that has ended again. One that has not ended stays as it is, so a lost answer can be asked for again at once. */
    Future<Seen> retry(Caller caller, String uid, Retry retry);

    /**
     * What a retry changes.
     *
     * @param generation it has no effect unless the task has this one, so that it can be repeated; null: any
     * @param items the names of items or subtasks that run again even if they have completed
     */
    record Retry(boolean all, Map<String, String> parameters, TaskBudget budget, Map<String, String> corrections,
            @Nullable Integer generation, List<String> items) {}

    /** The runs of a task's subtasks. People may ask about the tasks of any submitter. */
    Future<Items> items(Caller caller, String uid, ItemQuery query);

    /**
     * Selects runs; null matches all.
     *
     * @param after the {@code next} of the previous page; 0: from the first one on
     */
    record ItemQuery(@Nullable String subtask, SubtaskState.@Nullable Phase phase, int limit, int after) {}

    /** @param next null: there are no more */
    record Items(List<StepSummary> items, @Nullable String next) {}

    /** The output of a task's attempts. People may ask about the tasks of any submitter, also after the ledger has dropped them. */
    Future<Logs> logs(Caller caller, String uid, LogQuery query);

    /**
     * Selects logs.
     *
     * @param item a subtask, an item, or both with a slash between them; null: all
     * @param after the {@code next} of the previous page; empty: from the first one on
     * @param last the last page instead of the first one
     */
    record LogQuery(@Nullable String item, int limit, String after, boolean last) {}

    /**
     * The output of one attempt.
     *
     * @param step the subtask's name, and after a slash the item; empty for other steps
     * @param skippedLines how many lines before the text did not fit
     * @param complete whether it is the stored log up to the attempt's end; if not, the message says why
     */
    record Log(String step, int attempt, @Nullable String agent, String text, long skippedLines, boolean complete,
            @Nullable String message) {}

    /**
     * A page of logs, in the order of their last change.
     *
     * @param ended whether the task has ended
     * @param next null: there are no more
     */
    record Logs(List<Log> logs, boolean ended, @Nullable String next) {}

    /** Changes a task that has not ended. Idempotent. */
    Future<Seen> change(Caller caller, String uid, Change change);

    /** A task of any submitter, with the checkpoints of its conversations with language models. Only for people. */
    Future<Conversations> conversations(Caller caller, String uid);

    /** Approves or rejects a call of a tool, in a task of any submitter. Only for people. Idempotent. */
    Future<Seen> decide(Caller caller, String uid, String id, boolean approved, String reason);

    /** @param steps those of the task and of the tasks that it has submitted */
    record Conversations(Seen task, List<Conversation> steps) {}

    /** @param checkpoint the end of the conversation, in the agent's format */
    record Conversation(String taskUid, String task, String step, String checkpoint) {}

    /**
     * Who sends a request.
     *
     * @param submitter the account that submitted tasks count for
     * @param person false: an agent
     * @param name that the client gives for its person; empty: none
     */
    record Caller(String submitter, boolean person, String name) {
        public Caller(String submitter, boolean person) {
            this(submitter, person, "");
        }

        /** Throws Forbidden if an agent gives a name. */
        public Caller named(String claimed) {
            if (!person && !claimed.isEmpty()) {
                throw new SwarmException(ErrorCode.FORBIDDEN,
                        PersonName.HEADER + ": an agent cannot give the name of a person; leave the header out");
            }
            return new Caller(submitter, person, claimed);
        }
    }

    /**
     * A task to submit.
     *
     * @param requestId   a UUID in lower case, chosen by the caller
     * @param name        empty: a default
     * @param traceparent empty: it begins a trace of its own
     */
    record Draft(String requestId, String name, TaskSpec spec, String traceparent) {}

    /**
     * A task's state with details for its submitter.
     *
     * @param retriesLeft how many more failed attempts are retried
     * @param traceparent empty: it has none
     * @param resultCut whether its result lacks a part of the results of its subtasks
     */
    record Seen(TaskState state, int priority, int retriesLeft, String traceparent, String submitter,
            @Nullable VoteSummary vote, String submittedBy, boolean resultCut, @Nullable DivisionSummary division) {}

    /**
     * A task that is in the ledger.
     *
     * @param created whether this request created it, or an earlier one
     */
    record Submitted(Seen task, boolean created) {}

    /**
     * Selects tasks.
     *
     * @param phase null: all
     * @param limit at least 1
     * @param after the {@code next} of the previous page; null: from the newest one on
     * @param since only tasks that had not ended that long ago; null: all
     * @param everybody also the tasks of other submitters
     */
    record Query(@Nullable TaskPhase phase, int limit, @Nullable Long after, @Nullable Duration since,
            boolean everybody, @Nullable String name) {}

    /**
     * A page of tasks.
     *
     * @param next null: there are no more
     */
    record Page(List<Seen> tasks, @Nullable Long next) {
        public Page {
            tasks = List.copyOf(tasks);
        }
    }

    /** The new values; null: unchanged. */
    record Change(@Nullable Boolean suspend, @Nullable Integer priority) {}
}
