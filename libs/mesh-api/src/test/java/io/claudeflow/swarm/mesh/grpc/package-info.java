/** Tests of the gRPC client. */
@NullMarked
package io.claudeflow.swarm.mesh.grpc;

import org.jspecify.annotations.NullMarked;
