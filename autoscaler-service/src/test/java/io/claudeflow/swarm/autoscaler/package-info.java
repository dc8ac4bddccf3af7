@NullMarked
package io.claudeflow.swarm.autoscaler;

import org.jspecify.annotations.NullMarked;
