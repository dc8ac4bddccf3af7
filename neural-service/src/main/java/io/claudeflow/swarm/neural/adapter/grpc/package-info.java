/** The Open Inference Protocol over gRPC. Used on one Vert.x context. */
@NullMarked
package io.claudeflow.swarm.neural.adapter.grpc;

import org.jspecify.annotations.NullMarked;
