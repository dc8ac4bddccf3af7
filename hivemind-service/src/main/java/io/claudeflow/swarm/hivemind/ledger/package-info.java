/**
 * The ledger of a swarm as a deterministic state machine: agents, tasks with their steps, decisions, trust, drain.
 * {@code (state, entry) -> results and changes}; no clock, no I/O, no randomness (see DESIGN.md in this folder). This package has
 * what goes in and comes out. {@code rules} has the state machine, {@code patch} the vote on patches, and the others the stored records.
 *
 * <p>Threads: {@link io.claudeflow.swarm.hivemind.ledger.rules.Ledger} is confined to the thread that applies the log; every record that leaves
 * it is immutable. Called by the Raft adapter; {@link io.claudeflow.swarm.hivemind.ledger.LedgerView} is the leader's copy of it, confined
 * to the leader's context.
 */
@NullMarked
package io.claudeflow.swarm.hivemind.ledger;

import org.jspecify.annotations.NullMarked;
