package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.PullRequestStatus;
import io.claudeflow.swarm.api.v1alpha1.task.PullRequestStatus.State;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.Phase;
import io.claudeflow.swarm.mesh.codes.TaskCodes;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import io.claudeflow.swarm.operator.mesh.delivery.Deliveries;
import io.claudeflow.swarm.operator.mesh.delivery.Deliveries.Outcome;
import io.claudeflow.swarm.operator.mesh.delivery.DeliveryRules;
import io.claudeflow.swarm.operator.mesh.feedback.FeedbackWarning;
import io.claudeflow.swarm.operator.shared.adapter.kube.StatusWriter;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The status of a SwarmTask with {@code spec.pullRequest} before and after its work. Once that says Delivering, it has all that the delivery needs,
 * so the ledger may drop the task. Blocks.
 */
record TaskDelivery(SwarmTaskParts parts, StatusWriter<SwarmTask, SwarmTaskStatus> status) {
    private static final String DELIVERING = "the work is done, and its pull request is being delivered";

    private static @Nullable State state(SwarmTask task) {
        var pullRequest = task.getStatus() == null ? null : task.getStatus().pullRequest();
        return pullRequest == null ? null : pullRequest.state();
    }

    static boolean underWay(SwarmTask task) {
        return state(task) == State.DELIVERING;
    }

    /** Whether a retry concerns only the check of the access, or only the delivery. */
    static boolean repeats(SwarmTask task, @Nullable TaskState ledger) {
        var rerun = task.getSpec().rerun();
        return rerun != null && TaskRerun.wanted(task) && !TaskSpecMapper.cancelled(task.getSpec())
                && rerun.from() == null
                && (state(task) == State.REFUSED
                        || (state(task) == State.FAILED || cancelledAfterWork(task, ledger))
                                && !Boolean.TRUE.equals(rerun.all()) && rerun.items().isEmpty());
    }

    private static boolean cancelledAfterWork(SwarmTask task, @Nullable TaskState ledger) {
        return task.getSpec().pullRequest() != null && task.getStatus().phase() == Phase.CANCELLED && ledger != null
                && ledger.phase() == TaskPhase.COMPLETED && !TaskRerun.begun(task, ledger);
    }

    /** The status that the ledger's state leads to. A task whose work has completed stays Running. */
    SwarmTaskStatus afterWork(SwarmTask task, SwarmCluster cluster, SwarmTaskStatus ofLedger) {
        if (task.getSpec().pullRequest() == null) {
            return ofLedger;
        }
        var codes = new ArrayList<>(ofLedger.codes());
        if (FeedbackWarning.of(task).contains(FeedbackWarning.CONFLICT)) {
            codes.add(TaskCodes.PULL_REQUEST_CONFLICTS);
        }
        var warned = ofLedger.toBuilder()
                .codes(codes)
                .warnings(Stream.of(DeliveryRules.warning(task.getSpec(), parts.sandboxes(cluster)).stream(),
                        FeedbackWarning.of(task).stream().map(FeedbackWarning::text), ofLedger.warnings().stream())
                        .flatMap(some -> some)
                        .toList())
                .build();
        return ofLedger.phase() == Phase.COMPLETED ? delivering(task, warned, ofLedger.finishedAt()) : warned;
    }

    private SwarmTaskStatus delivering(SwarmTask task, SwarmTaskStatus done, @Nullable String committedAt) {
        return FinalStatus.unfinished(task, done, parts.clock().instant())
                .toBuilder()
                .message(DELIVERING)
                .pullRequest(new PullRequestStatus(State.DELIVERING, null, null, Deliveries.branch(task), null, null,
                        committedAt))
                .build();
    }

    /** Whether the task may be submitted. If not, this has said why, or will be told when the check has ended. */
    boolean admits(SwarmTask task, Context<SwarmTask> context) {
        if (task.getSpec().pullRequest() == null || task.getStatus() != null
                && Conditions.holds(task.getStatus().conditions(), ConditionCatalog.ACCEPTED)) {
            return true;
        }
        var now = parts.clock().instant();
        var outcome = parts.deliveries().check(task);
        if (outcome instanceof Outcome.UnderWay(var problem) && !problem.isEmpty()) {
            write(task,
                    TaskStatus.held(
                            task, parts.swarm(), Phase.PENDING, ConditionState.no(ConditionCatalog.ACCEPTED,
                                    ConditionCatalog.WAITING, "it waits for the server of its repository: " + problem),
                            now),
                    context);
        } else if (outcome instanceof Outcome.Stopped(var reason, var problem)) {
            var message = "the work has not begun, because its pull request could not be delivered: " + problem;
            var held = TaskStatus
                    .held(task, parts.swarm(), Phase.PENDING,
                            ConditionState.no(ConditionCatalog.ACCEPTED, ConditionCatalog.INVALID, message), now)
                    .toBuilder()
                    .pullRequest(
                            new PullRequestStatus(State.REFUSED, null, null, Deliveries.branch(task), null, null, null))
                    .build();
            end(task, FinalStatus.ended(task, held, Phase.FAILED, reason, message, now), reason, context);
        }
        return outcome instanceof Outcome.Ready;
    }

    /** Call it if {@link #repeats}. */
    void repeat(SwarmTask task, @Nullable TaskState ledger, Context<SwarmTask> context) {
        // A delivery that was cancelled would answer with that.
        parts.deliveries().forget(task.ledgerUid());
        var before = TaskStatus.seen(task).toBuilder().rerun(TaskRerun.number(task)).build();
        var committedAt = before.pullRequest() == null
                ? TaskStatus.time(Objects.requireNonNull(ledger).finishedAt())
                : before.pullRequest().committedAt();
        write(task, state(task) == State.REFUSED
                ? TaskStatus.held(task, parts.swarm(), Phase.PENDING,
                        ConditionState.no(ConditionCatalog.ACCEPTED, ConditionCatalog.WAITING,
                                "the access to its repository is checked again"),
                        parts.clock().instant())
                : delivering(task, before, committedAt), context);
        parts.signals().one(parts.swarm().namespace(), task.getMetadata().getName());
    }

    /** Call it if {@link #underWay}. */
    void advance(SwarmTask task, Context<SwarmTask> context) {
        var now = parts.clock().instant();
        var before = TaskStatus.seen(task).toBuilder().phase(Phase.RUNNING).rerun(task.getStatus().rerun()).build();
        var begun = Objects.requireNonNull(before.pullRequest());
        boolean cancelled = TaskSpecMapper.cancelled(task.getSpec());
        if (!cancelled && TaskSpecMapper.suspended(task.getSpec()) && task.getStatus().phase() == Phase.SUSPENDED) {
            // A restore has left it so.
            return;
        }
        var outcome = cancelled ? parts.deliveries().cancel(task).orElse(null) : parts.deliveries().deliver(task);
        var done = before.toBuilder().rerun(TaskRerun.number(task));
        switch (outcome) {
            case Outcome.UnderWay(var problem) -> write(task, before.toBuilder()
                    .message(problem.isEmpty() ? DELIVERING : DELIVERING + "; it is tried again, because " + problem)
                    .build(), context);
            case Outcome.Delivered(var url, var number, var base, var commit, var warnings, var conflicts) -> {
                done.pullRequest(new PullRequestStatus(State.DELIVERED, url, number, begun.branch(), base, commit,
                        begun.committedAt()))
                        .codes(conflicts ? List.of(TaskCodes.PULL_REQUEST_CONFLICTS) : before.codes())
                        .warnings(Stream.concat(before.warnings().stream(), warnings.stream()).toList());
                end(task, FinalStatus.ended(task, done.build(), Phase.COMPLETED, "", "the pull request is " + url, now),
                        "PullRequestDelivered", context);
            }
            case Outcome.NoChanges(var consequence, var warnings) -> {
                done.pullRequest(with(begun, State.NO_CHANGES))
                        .warnings(Stream.concat(before.warnings().stream(), warnings.stream()).toList());
                end(task, FinalStatus.ended(task, done.build(), Phase.COMPLETED, "",
                        consequence.isEmpty() ? noChanges(task) : "it has changed no file, and " + consequence, now),
                        "NoChanges", context);
            }
            case Outcome.Stopped(var reason, var problem) -> end(task,
                    FinalStatus.ended(task, done.pullRequest(with(begun, State.FAILED)).build(), Phase.FAILED, reason,
                            "the work is done, but its pull request was not delivered: " + problem, now),
                    reason, context);
            case null,
                    default ->
                end(task,
                        FinalStatus.ended(task, done.pullRequest(null).build(), Phase.CANCELLED, "",
                                "it was cancelled before its pull request was delivered", now),
                        ConditionCatalog.CANCELLED, context);
        }
    }

    private static String noChanges(SwarmTask task) {
        var pullRequest = task.getSpec().pullRequest();
        return pullRequest == null || pullRequest.number() == null
                ? "it has changed no file, so there is no pull request"
                : "it has changed no file, so it has added no commit to the pull request";
    }

    private static PullRequestStatus with(PullRequestStatus begun, State state) {
        return new PullRequestStatus(state, null, null, begun.branch(), null, null, begun.committedAt());
    }

    private void end(SwarmTask task, SwarmTaskStatus last, String reason, Context<SwarmTask> context) {
        if (status.write(task, last, context)) {
            var message = String.valueOf(last.message());
            if (last.phase() == Phase.FAILED) {
                parts.eventRecorder().warning(task, reason, message);
            } else {
                parts.eventRecorder().normal(task, reason, message);
            }
            // The next reconciliation lets the ledger drop the task, and tells its template.
            parts.signals().one(parts.swarm().namespace(), task.getMetadata().getName());
        }
    }

    private void write(SwarmTask task, SwarmTaskStatus next, Context<SwarmTask> context) {
        if (!next.equals(task.getStatus())) {
            status.write(task, next, context);
        }
    }
}
