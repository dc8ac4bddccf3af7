/** Policies of the autoscaler on traces. */
@NullMarked
package io.claudeflow.swarm.benchmarks.autoscaling;

import org.jspecify.annotations.NullMarked;
