/** Decides how many agents a swarm should have. The mesh operator asks, and carries the decision out. */
@NullMarked
package io.claudeflow.swarm.autoscaler;

import org.jspecify.annotations.NullMarked;
