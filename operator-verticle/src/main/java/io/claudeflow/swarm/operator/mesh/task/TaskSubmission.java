package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.Span;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.SubmitTask;
import io.claudeflow.swarm.mesh.hivemind.PersonName;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.operator.mesh.ledger.HivemindClient;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.claudeflow.swarm.taskjson.TaskPlan;

/** Sends a new SwarmTask to the ledger, and says what the condition Accepted is if that has not worked. */
final class TaskSubmission {
    private TaskSubmission() {}

    /** Blocks. Throws a SwarmException if the ledger has not taken the task. */
    static void send(SwarmTask task, TaskSpec spec, HivemindClient hivemind, Span span) {
        var meta = task.getMetadata();
        var trace = span.context();
        try {
            hivemind.ask(new SubmitTask(task.ledgerUid(), TaskOrigin.KUBERNETES, meta.getNamespace(), meta.getName(),
                    TaskSpecMapper.submitter(meta), meta.getGeneration(), spec, trace.header(),
                    PersonName.printable(meta.getAnnotations().getOrDefault(PersonName.ANNOTATION, ""))),
                    trace);
            span.end();
        } catch (SwarmException e) {
            span.fail(String.valueOf(e.getMessage()));
            throw e;
        }
    }

    static ConditionState refused(TaskPlan.Refused refused) {
        return notAccepted(refused.reason() == TaskPlan.Reason.NOT_AVAILABLE
                ? ConditionCatalog.NOT_AVAILABLE
                : ConditionCatalog.INVALID, refused.message());
    }

    /** Whether the status says that the ledger had no room for the present spec. */
    static boolean awaitsRoom(SwarmTask task) {
        return task.getStatus() != null && TaskStatus.observed(task)
                && Conditions.find(task.getStatus().conditions(), ConditionCatalog.ACCEPTED)
                        .filter(accepted -> accepted.getReason().equals(ConditionCatalog.EXHAUSTED))
                        .isPresent();
    }

    static ConditionState suspended() {
        return notAccepted(ConditionCatalog.WAITING, "spec.suspend is true; it is not submitted.");
    }

    static ConditionState retried() {
        return notAccepted(ConditionCatalog.WAITING, "It was cancelled before its start, and is submitted now.");
    }

    static ConditionState withoutLeader(String cluster) {
        return notAccepted(ConditionCatalog.WAITING_FOR_HIVEMIND,
                "The hive-mind has no leader yet; kubectl describe swarmcluster " + cluster + " says why.");
    }

    static ConditionState failed(SwarmException cause) {
        if (cause.code().equals(ErrorCode.EXHAUSTED)) {
            return notAccepted(ConditionCatalog.EXHAUSTED, cause.getMessage());
        }
        return cause.code().blame() == ErrorCode.Blame.USER
                ? notAccepted(ConditionCatalog.INVALID, cause.getMessage())
                : notAccepted(ConditionCatalog.WAITING_FOR_HIVEMIND,
                        "The hive-mind has not taken it yet: " + cause.getMessage());
    }

    private static ConditionState notAccepted(String reason, String message) {
        return ConditionState.no(ConditionCatalog.ACCEPTED, reason, message);
    }
}
