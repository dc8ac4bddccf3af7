/**
 * The rules of voting: which agents vote, what a ballot says, how ballots are counted, when nothing can change the outcome any more, and
 * what follows from it. Uses integers and decimals, no clock and no random numbers, so that every replica and every later recount gets the
 * same result. DESIGN.md has the rules. Called by the ledger, which stores decisions, by the leader, which opens them, and for recounts.
 */
@NullMarked
package io.claudeflow.swarm.voting;

import org.jspecify.annotations.NullMarked;
