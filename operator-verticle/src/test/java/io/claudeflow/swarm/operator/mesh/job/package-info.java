/** Tests of the next actions for a task's Jobs. */
@NullMarked
package io.claudeflow.swarm.operator.mesh.job;

import org.jspecify.annotations.NullMarked;
