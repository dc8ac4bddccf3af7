/** Tests of a SwarmMemory's entry and status. */
@NullMarked
package io.claudeflow.swarm.operator.mesh.memory;

import org.jspecify.annotations.NullMarked;
