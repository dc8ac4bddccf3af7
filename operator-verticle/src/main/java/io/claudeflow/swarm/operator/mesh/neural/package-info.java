/** Which models a swarm and its agents want, and the conditions about them. Pure; called by the mesh operator. */
@NullMarked
package io.claudeflow.swarm.operator.mesh.neural;

import org.jspecify.annotations.NullMarked;
