/**
 * Reconciles the kind SwarmAgent. {@link io.claudeflow.swarm.operator.mesh.agent.SwarmAgentReconciler} reads and writes; the Pod, the
 * declaration to the ledger and the status are computed by pure functions.
 */
@NullMarked
package io.claudeflow.swarm.operator.mesh.agent;

import org.jspecify.annotations.NullMarked;
