/** Computes the status and conditions of a SwarmCluster from what exists. Pure; called by the reconciler. */
@NullMarked
package io.claudeflow.swarm.operator.cluster.status;

import org.jspecify.annotations.NullMarked;
