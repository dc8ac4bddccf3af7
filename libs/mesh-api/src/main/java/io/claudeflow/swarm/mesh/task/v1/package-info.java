/** The gRPC protocol swarm.task.v1. Its messages and its client are generated. */
@NullMarked
package io.claudeflow.swarm.mesh.task.v1;

import org.jspecify.annotations.NullMarked;
