/** Trains models on series and on outcomes of tasks, one at a time, on a thread of its own. */
@NullMarked
package io.claudeflow.swarm.neural.training;

import org.jspecify.annotations.NullMarked;
