/** Replays a trace with simulated agents, to compare policies. */
@NullMarked
package io.claudeflow.swarm.autoscaler.simulation;

import org.jspecify.annotations.NullMarked;
