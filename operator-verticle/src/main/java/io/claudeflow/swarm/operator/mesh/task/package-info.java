/**
 * Reconciles the kind SwarmTask. {@link io.claudeflow.swarm.operator.mesh.task.SwarmTaskReconciler} reads and writes; defaults, unsupported
 * fields and the status are computed by pure functions.
 */
@NullMarked
package io.claudeflow.swarm.operator.mesh.task;

import org.jspecify.annotations.NullMarked;
