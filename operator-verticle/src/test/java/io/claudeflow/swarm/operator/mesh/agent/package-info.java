/** Tests of a SwarmAgent's Pod and status. */
@NullMarked
package io.claudeflow.swarm.operator.mesh.agent;

import org.jspecify.annotations.NullMarked;
