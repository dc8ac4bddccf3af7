package io.claudeflow.swarm.operator.cluster.resources;

import org.jspecify.annotations.Nullable;

/**
 * Settings for the mesh operators of all swarms.
 *
 * @param replicas of each Deployment
 * @param leaseRole the ClusterRole that lets them hold their Lease; null: each one's own Role does, and the cluster operator needs that
 * permission itself
 */
public record MeshOperators(int replicas, @Nullable String leaseRole) {}
