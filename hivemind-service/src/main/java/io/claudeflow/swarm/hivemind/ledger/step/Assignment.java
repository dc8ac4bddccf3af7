package io.claudeflow.swarm.hivemind.ledger.step;

/**
 * The agent that works on a step.
 *
 * @param agentUid  the SwarmAgent's UID
 * @param agentName its name, kept so that it can be shown after the agent is gone
 * @param podUid    the pod
 * @param session   the process in that pod: after a restart, the new process no longer runs the steps of the old one
 * @param model     whose costs have chosen the agent; empty: none. It is only shown, so replicas that do not know it may drop it
 * @param ticket    tells apart the times that an item was given ahead, which means before the agent had a free slot. 0: it had a free slot
 */
public record Assignment(String agentUid, String agentName, String podUid, String session, String model, long ticket) {
    public Assignment(String agentUid, String agentName, String podUid, String session) {
        this(agentUid, agentName, podUid, session, "", 0);
    }

    public Assignment placedBy(String other) {
        return new Assignment(agentUid, agentName, podUid, session, other, ticket);
    }

    public Assignment withTicket(long number) {
        return new Assignment(agentUid, agentName, podUid, session, model, number);
    }

    public boolean isAhead() {
        return ticket != 0;
    }
}
