/** From metrics and forecasts to a number of agents. Decisions depend on monotonic time only. */
@NullMarked
package io.claudeflow.swarm.autoscaler.decision;

import org.jspecify.annotations.NullMarked;
