/** The gRPC protocol swarm.agent.v1. Its messages and its client are generated. */
@NullMarked
package io.claudeflow.swarm.mesh.agent.v1;

import org.jspecify.annotations.NullMarked;
