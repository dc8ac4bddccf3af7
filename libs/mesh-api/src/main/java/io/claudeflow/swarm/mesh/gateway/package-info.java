/** What the operator and the agents tell the model gateway: its providers, its tool servers and the protocol of a call. */
@NullMarked
package io.claudeflow.swarm.mesh.gateway;

import org.jspecify.annotations.NullMarked;
