@NullMarked
package io.claudeflow.swarm.autoscaler.decision;

import org.jspecify.annotations.NullMarked;
