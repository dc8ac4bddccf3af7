/**
 * The cluster operator, which reconciles the kind SwarmCluster. {@link io.claudeflow.swarm.operator.cluster.SwarmClusterReconciler} reads
 * and writes; the desired objects, the founders of the Raft group and the status are computed by pure functions. It does not use the mesh
 * operator's packages.
 */
@NullMarked
package io.claudeflow.swarm.operator.cluster;

import org.jspecify.annotations.NullMarked;
