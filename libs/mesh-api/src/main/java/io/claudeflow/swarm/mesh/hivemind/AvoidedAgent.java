package io.claudeflow.swarm.mesh.hivemind;

/**
 * An agent that the scheduler avoids for a while, because it has failed where others succeed.
 *
 * @param id       tells one period of avoidance from all others; lower-case letters, digits and dots
 * @param sentence for people: the agent, the scripts, the time and its last error
 */
public record AvoidedAgent(String id, String sentence) {}
