package io.claudeflow.swarm.mesh.hivemind;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An event of a task, from which Kubernetes Events are created.
 *
 * @param seq     the ledger's sequence number, unique in the epoch
 * @param at      by the clock of the leader that logged it
 * @param kind    Submitted, Assigned, Started, Retrying, AgentLost, HandedBack, Checkpointed, Completed, Failed, Cancelled
 * @param agent   the agent's name, if one is involved
 * @param attempt the attempt, 0 before the first
 * @param message a sentence
 */
public record TaskTransition(long seq, Instant at, String kind, @Nullable String agent, int attempt, String message) {}
