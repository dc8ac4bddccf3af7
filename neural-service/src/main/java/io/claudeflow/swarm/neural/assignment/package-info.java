/** Plans who does what, from the durations that a model expects. Called on worker threads. */
@NullMarked
package io.claudeflow.swarm.neural.assignment;

import org.jspecify.annotations.NullMarked;
