/** Tests of what is submitted to the ledger for a SwarmTask, and of its status. */
@NullMarked
package io.claudeflow.swarm.operator.mesh.task;

import org.jspecify.annotations.NullMarked;
