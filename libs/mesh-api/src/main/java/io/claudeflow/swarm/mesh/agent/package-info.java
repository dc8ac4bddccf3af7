/**
 * The contract of an agent: the variables of its pod and of its scripts, and (in {@code v1}, generated from agent.proto) the gRPC stream to
 * the agent gateway. The operator sets the variables, and the agent runtime reads them.
 */
@NullMarked
package io.claudeflow.swarm.mesh.agent;

import org.jspecify.annotations.NullMarked;
