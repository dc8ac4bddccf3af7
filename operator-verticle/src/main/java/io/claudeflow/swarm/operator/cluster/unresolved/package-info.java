/** Reconciles the SwarmAgents, SwarmTasks and SwarmMemories that no mesh operator takes. Runs on virtual threads. */
@NullMarked
package io.claudeflow.swarm.operator.cluster.unresolved;

import org.jspecify.annotations.NullMarked;
