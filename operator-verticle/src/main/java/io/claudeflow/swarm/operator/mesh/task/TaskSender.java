package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.Phase;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.CancelTask;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import io.claudeflow.swarm.operator.shared.adapter.kube.StatusWriter;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.claudeflow.swarm.operator.shared.reference.TaskBinding;
import io.claudeflow.swarm.operator.shared.retry.RetryDelay;
import io.claudeflow.swarm.taskjson.TaskPlan;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Sends SwarmTasks, their changes and their cancellation to the ledger, and says in the status why one is held back. Blocks. */
final class TaskSender {
    /** Time within which the ledger's change stream delivers a task that is in the ledger. */
    private static final Duration TAIL_LAG = Duration.ofSeconds(1);
    /** The generation at which a restore leaves a task; it is suspended unless it has ended. */
    static final long RESTORED = 0;
    /** A task that is not in the ledger after this time says that it waits for the hive-mind. */
    private static final Duration SUBMISSION = Duration.ofSeconds(3);

    private final SwarmTaskParts parts;
    private final TaskBinding binding = new TaskBinding();
    private final StatusWriter<SwarmTask, SwarmTaskStatus> status;
    private final RetryDelay pauses;
    private final TaskDelivery delivery;
    /** What was sent for each task, by UID, so that this process sends it once. */
    private final Map<String, SentTask> sent = new ConcurrentHashMap<>();

    TaskSender(SwarmTaskParts parts, StatusWriter<SwarmTask, SwarmTaskStatus> status, RetryDelay pauses,
            TaskDelivery delivery) {
        this.delivery = delivery;
        this.parts = parts;
        this.status = status;
        this.pauses = pauses;
    }

    void forget(String uid) {
        sent.remove(uid);
    }

    void forgetAll() {
        sent.clear();
    }

    SentTask sent(SwarmTask task) {
        return sent.getOrDefault(task.ledgerUid(), SentTask.NOTHING);
    }

    /** The task is not in the ledger, as far as its changes have been read. */
    UpdateControl<SwarmTask> unknown(SwarmTask task, SwarmCluster cluster, Context<SwarmTask> context) {
        if (sent(task).submitted()) {
            return UpdateControl.noUpdate();
        }
        if (TaskSpecMapper.cancelled(task.getSpec())) {
            return cancelledEarly(task, context);
        }
        var plan = parts.plan(task, cluster);
        if (plan instanceof TaskPlan.Refused(var reason, var message) && reason == TaskPlan.Reason.NOT_PLANNED) {
            status.writeOnVersion(task,
                    TaskStatus.unplanned(task, parts.swarm(), message, parts.clock().instant()), context);
            return UpdateControl.noUpdate();
        }
        if (plan instanceof TaskPlan.Refused refused) {
            return hold(task, Phase.PENDING, TaskSubmission.refused(refused), context);
        }
        if (TaskSpecMapper.suspended(task.getSpec())) {
            return hold(task, Phase.SUSPENDED, TaskSubmission.suspended(), context);
        }
        if (!delivery.admits(task, context)) {
            return UpdateControl.noUpdate();
        }
        return parts.gate().open()
                ? submit(task, TaskSpecMapper.withDefaultModels(plan.orThrow(), cluster), context)
                : awaitHivemind(task, context);
    }

    Duration untilSubmissionIsLate(SwarmTask task) {
        return Duration.between(parts.clock().instant(),
                Instant.parse(task.getMetadata().getCreationTimestamp()).plus(SUBMISSION));
    }

    /** Says why a new task waits. A status from the ledger stays as it is. */
    private UpdateControl<SwarmTask> awaitHivemind(SwarmTask task, Context<SwarmTask> context) {
        var left = untilSubmissionIsLate(task);
        if (left.isPositive()) {
            return UpdateControl.<SwarmTask>noUpdate().rescheduleAfter(left.plusMillis(1));
        }
        return Conditions.holds(binding.conditions(task), ConditionCatalog.ACCEPTED)
                ? UpdateControl.noUpdate()
                : hold(task, Phase.PENDING, TaskSubmission.withoutLeader(parts.swarm().cluster()), context);
    }

    private UpdateControl<SwarmTask> submit(SwarmTask task, TaskSpec spec, Context<SwarmTask> context) {
        var meta = task.getMetadata();

        try {
            TaskSubmission.send(task, spec, parts.hivemind(), parts.span("submit task", task));
        } catch (SwarmException e) {
            boolean full = e.code().equals(ErrorCode.EXHAUSTED);
            if (full || e.code().blame() == ErrorCode.Blame.USER) {
                var held = hold(task, Phase.PENDING, TaskSubmission.failed(e), context);
                return full ? held.rescheduleAfter(pauses.next(task.ledgerUid())) : held;
            }
            if (!Conditions.holds(binding.conditions(task), ConditionCatalog.ACCEPTED)) {
                hold(task, Phase.PENDING, TaskSubmission.failed(e), context);
            }
            throw e;
        }
        sent.put(task.ledgerUid(), new SentTask(true, null, meta.getGeneration(), null));
        pauses.end(task.ledgerUid());
        return UpdateControl.noUpdate();
    }

    /** An earlier mesh operator may have submitted the task: cancels it in the ledger and waits for the change stream to show that. */
    private UpdateControl<SwarmTask> cancelledEarly(SwarmTask task, Context<SwarmTask> context) {
        if (!parts.gate().open()) {
            return UpdateControl.noUpdate();
        }
        var asked = sent(task).cancelledAt();
        if (asked == null) {
            askToCancel(task);
            return UpdateControl.<SwarmTask>noUpdate().rescheduleAfter(TAIL_LAG);
        }
        var left = Duration.between(parts.clock().instant(), asked.plus(TAIL_LAG));
        if (left.isPositive()) {
            return UpdateControl.<SwarmTask>noUpdate().rescheduleAfter(left.plusMillis(1));
        }
        status.writeOnVersion(task, TaskStatus.cancelled(task, parts.swarm(), parts.clock().instant()), context);
        return UpdateControl.noUpdate();
    }

    /** Takes back the final status of a task that was cancelled before its start, so that the next reconciliation submits it. */
    void reopen(SwarmTask task, Map<String, String> corrections, Context<SwarmTask> context) {
        var pending = TaskStatus.held(task, parts.swarm(), Phase.PENDING, TaskSubmission.retried(),
                parts.clock().instant());
        status.writeOnVersion(task, pending.toBuilder().corrections(corrections).build(), context);
        parts.signals().one(parts.swarm().namespace(), task.getMetadata().getName());
    }

    private UpdateControl<SwarmTask> hold(SwarmTask task, Phase phase, ConditionState accepted,
            Context<SwarmTask> context) {
        var now = TaskStatus.held(task, parts.swarm(), phase, accepted, parts.clock().instant());
        if (!now.equals(task.getStatus()) && status.writeOnVersion(task, now, context)
                && !accepted.reason().startsWith(ConditionCatalog.WAITING)) {
            parts.eventRecorder().warning(task, accepted.reason(), accepted.message());
        }
        return UpdateControl.noUpdate();
    }

    void cancel(SwarmTask task, TaskState state) {
        if (TaskSpecMapper.cancelled(task.getSpec()) && !state.phase().terminal() && sent(task).cancelledAt() == null
                && parts.gate().open()) {
            askToCancel(task);
        }
    }

    private void askToCancel(SwarmTask task) {
        var uid = task.ledgerUid();
        parts.hivemind()
                .ask(new CancelTask(uid, InterruptedJobs.reason(task, parts.clock().instant())),
                        TraceContext.ofUid(uid));
        sent.put(uid, sent(task).cancelled(parts.clock().instant()));
    }

    /**
     * Sends a changed spec to the ledger. Suspension and priority may change until the task ends, everything else until some of it has run.
     */
    void update(SwarmTask task, TaskState state, SwarmCluster cluster) {
        long generation = task.getMetadata().getGeneration();
        var before = sent(task);
        boolean restored = state.generation() == RESTORED;
        if ((restored ? state.phase().terminal() : generation <= Math.max(state.generation(), before.generation()))
                || TaskSpecMapper.cancelled(task.getSpec())
                || !parts.gate().open()) {
            return;
        }
        var refused = TaskChange.tell(task, restored, () -> parts.plan(task, cluster), parts.hivemind());
        sent.put(state.taskUid(), before.updated(generation, refused));
        if (refused != null) {
            parts.eventRecorder().warning(task, refused.reason(), refused.message());
        }
    }
}
