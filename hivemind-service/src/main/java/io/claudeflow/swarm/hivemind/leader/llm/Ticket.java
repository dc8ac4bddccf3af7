package io.claudeflow.swarm.hivemind.leader.llm;

import io.claudeflow.swarm.mesh.hivemind.ModelCalls;

/**
 * A call that waits for its turn.
 *
 * @param since decides among equal priorities, in milliseconds since 1970
 * @param continues whether the call's step has just had an answer. The call then goes before the first calls of the task's other steps, so that begun
 *        items end, and a budget is not spent on beginnings
 * @param share how much of its task's budget the step may use, up to 1
 * @param parallelism that of the step's subtask, or 0 if it has none
 */
record Ticket(ModelCalls.Request call, String account, int priority, long since, boolean continues, double share,
        int parallelism) implements Comparable<Ticket> {
    @Override
    public int compareTo(Ticket other) {
        if (priority != other.priority) {
            return Integer.compare(other.priority, priority);
        }
        if (since != other.since) {
            return Long.compare(since, other.since);
        }
        return continues == other.continues ? Long.compare(call.id(), other.call.id()) : continues ? -1 : 1;
    }
}
