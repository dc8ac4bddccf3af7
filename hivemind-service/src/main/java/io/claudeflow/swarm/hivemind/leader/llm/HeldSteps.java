package io.claudeflow.swarm.hivemind.leader.llm;

import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import org.jspecify.annotations.Nullable;

/** Finds the task of a calling step. Only the agent that holds the present attempt of a step may call in its name. */
final class HeldSteps {
    static final String NOT_HELD = "this attempt has ended, or another one has taken its place";

    private HeldSteps() {}

    /** Returns null unless the agent holds that attempt. */
    static @Nullable Task task(LedgerView view, StepKey key, String agent) {
        var step = view.held(key);
        var holder = step == null ? null : step.holder();
        return holder == null || !holder.agentName().equals(agent) ? null : view.task(key.taskUid());
    }

    /** Throws Forbidden unless the agent holds that attempt. */
    static Task require(LedgerView view, StepKey key, String agent) {
        var task = task(view, key, agent);
        if (task == null) {
            throw new SwarmException(ErrorCode.FORBIDDEN, NOT_HELD);
        }
        return task;
    }
}
