@NullMarked
package io.claudeflow.swarm.autoscaler.simulation;

import org.jspecify.annotations.NullMarked;
