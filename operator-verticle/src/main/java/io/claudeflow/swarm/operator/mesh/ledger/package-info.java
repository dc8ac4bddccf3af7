/**
 * The mesh operator's connection to its swarm's ledger: caches of leader, connected agents and task states, and the commands that the
 * operator sends. {@link io.claudeflow.swarm.operator.mesh.ledger.LedgerEventRouter} maps messages and ledger states to reconciliations.
 *
 * <p>A message never writes to the API server: it changes a cache and triggers a reconciliation.
 */
@NullMarked
package io.claudeflow.swarm.operator.mesh.ledger;

import org.jspecify.annotations.NullMarked;
