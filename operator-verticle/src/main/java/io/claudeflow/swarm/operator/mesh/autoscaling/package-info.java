/** What the mesh operator tells the autoscaler, and how it carries a decision out. */
@NullMarked
package io.claudeflow.swarm.operator.mesh.autoscaling;

import org.jspecify.annotations.NullMarked;
