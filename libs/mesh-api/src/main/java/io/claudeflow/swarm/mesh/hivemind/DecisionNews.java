package io.claudeflow.swarm.mesh.hivemind;

import java.time.Instant;

/**
 * An event of a decision, for users.
 *
 * @param kind {@code Opened}, {@code DeadlineNear}, {@code Decided}, {@code Undecided}, {@code Tied}, {@code Vetoed} or
 * {@code QuorumUnreachable}; each occurs once per decision, {@code DeadlineNear} once per round
 */
public record DecisionNews(String decisionId, int round, String kind, String message, Instant at) {}
