/** The gRPC protocol swarm.peer.v1. Its messages and its client are generated. */
@NullMarked
package io.claudeflow.swarm.mesh.peer.v1;

import org.jspecify.annotations.NullMarked;
