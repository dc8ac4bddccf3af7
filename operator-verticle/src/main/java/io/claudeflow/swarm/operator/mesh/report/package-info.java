/**
 * Reconciles the mesh operator's own SwarmCluster: sends its settings to the ledger, and writes the ledger's part of its status. Runs on
 * virtual threads.
 */
@NullMarked
package io.claudeflow.swarm.operator.mesh.report;

import org.jspecify.annotations.NullMarked;
