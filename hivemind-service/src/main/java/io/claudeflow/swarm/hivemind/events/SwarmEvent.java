package io.claudeflow.swarm.hivemind.events;

/**
 * Something that has happened in the ledger.
 *
 * @param millis   by the clock of the leader that logged it
 * @param subject  the name of the task or the agent, the id of the decision, or the topology
 * @param audience the only account that may see it, or {@link #EVERYBODY} or {@link #PEOPLE}
 */
public record SwarmEvent(EventId id, long millis, EventType type, String subject, String audience, EventData data) {
    public static final String EVERYBODY = "";
    /** All callers except agents. */
    public static final String PEOPLE = "*";
}
