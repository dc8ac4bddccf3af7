package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.claudeflow.swarm.kit.text.EnumNames;
import io.claudeflow.swarm.mesh.hivemind.TaskPlacement;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Records Kubernetes Events for a task's transitions. The ledger's sequence number is part of the Event's name, so a restarted mesh
 * operator does not create it twice. A task that ends before its first Event gets only one for its end, and warnings: short tasks cause few
 * writes.
 */
final class TaskEvents {
    private static final Set<String> TOLD = Set.of("Assigned", "Resumed", "Retrying", "AgentLost", "HandedBack",
            "Checkpointed", "Hedged", "InputRequired", "Approved", "Rejected", "Suspended", "Unsuspended", "Changed",
            "Opened", "Decided", "Undecided", "Tied",
            "Vetoed",
            "QuorumUnreachable", "Completed", "Failed", "Cancelled");
    private static final Set<String> WARNINGS = Set.of("Retrying", "AgentLost", "Undecided", "Tied", "Vetoed",
            "QuorumUnreachable", "Failed");

    private final EventRecorder eventRecorder;
    private final Map<String, Long> announced = new ConcurrentHashMap<>();

    TaskEvents(EventRecorder eventRecorder) {
        this.eventRecorder = eventRecorder;
    }

    void tell(SwarmTask task, TaskState state) {
        var uid = task.ledgerUid();
        long last = announced.getOrDefault(uid, 0L);
        long newest = last;
        for (var transition : state.transitions()) {
            boolean brief = last == 0 && state.phase().terminal() && transition != state.transitions().getLast()
                    && !WARNINGS.contains(transition.kind());
            if (transition.seq() > last && !brief && TOLD.contains(transition.kind())) {
                eventRecorder.once(task, WARNINGS.contains(transition.kind()), transition.kind(), transition.message(),
                        transition.at(), uid.substring(0, 8) + "." + transition.seq());
            }
            newest = Math.max(newest, transition.seq());
        }
        announced.put(uid, newest);
    }

    /** Records a warning if no agent matches the task or one of its subtasks, unless the status already says so. */
    void unmatched(SwarmTask task, @Nullable TaskPlacement placement) {
        var first = placement == null ? null : placement.first();
        if (placement == null || first == null || first.reason() != TaskPlacement.Reason.NO_MATCHING_AGENT) {
            return;
        }
        var status = task.getStatus();
        boolean said = status != null && (first.message().equals(status.message())
                || status.subtasks().stream().anyMatch(subtask -> first.message().equals(subtask.message())));
        if (!said) {
            eventRecorder.warning(task, EnumNames.pascal(first.reason()), String.valueOf(placement.message()));
        }
    }

    void forget(String uid) {
        announced.remove(uid);
    }
}
