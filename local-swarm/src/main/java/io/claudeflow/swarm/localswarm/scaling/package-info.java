/** Runs the autoscaler's simulator on a recorded load. It needs no running swarm. */
@NullMarked
package io.claudeflow.swarm.localswarm.scaling;

import org.jspecify.annotations.NullMarked;
