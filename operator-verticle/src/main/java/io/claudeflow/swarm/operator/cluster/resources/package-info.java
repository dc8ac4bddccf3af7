/** Computes the Kubernetes objects of a SwarmCluster from its spec and from what exists. Pure; called by the reconciler. */
@NullMarked
package io.claudeflow.swarm.operator.cluster.resources;

import org.jspecify.annotations.NullMarked;
