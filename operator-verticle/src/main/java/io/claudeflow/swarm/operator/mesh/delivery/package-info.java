/** Turns the patch of a completed SwarmTask into a pull request. The reconciler of SwarmTasks asks, and virtual threads do the work. */
@NullMarked
package io.claudeflow.swarm.operator.mesh.delivery;

import org.jspecify.annotations.NullMarked;
