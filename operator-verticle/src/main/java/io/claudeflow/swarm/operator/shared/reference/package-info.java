/** Finds the SwarmCluster that a resource of its namespace belongs to. Pure; any thread. */
@NullMarked
package io.claudeflow.swarm.operator.shared.reference;

import org.jspecify.annotations.NullMarked;
