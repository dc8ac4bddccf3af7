package io.claudeflow.swarm.mesh.hivemind;

/**
 * How long a successful step took.
 *
 * @param kind the same for all steps that run the same script
 * @param load the number of other steps that the agent held when this one ended
 */
public record StepDuration(String kind, String agent, String agentType, int load, double seconds) {}
