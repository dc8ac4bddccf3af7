package io.claudeflow.swarm.mesh.hivemind;

/** The strategy that {@link Strategy#ADAPTIVE} has chosen for a task, with the reason as a sentence. */
public record ChosenStrategy(Strategy strategy, String reason) {}
