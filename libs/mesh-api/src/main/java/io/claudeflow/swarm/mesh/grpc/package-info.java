/**
 * Opens and monitors gRPC calls to the hive-mind, for agents, task clients and its own replicas. A call fails within a second when the
 * other side is not reachable, and ends when the other side is dead.
 */
@NullMarked
package io.claudeflow.swarm.mesh.grpc;

import org.jspecify.annotations.NullMarked;
