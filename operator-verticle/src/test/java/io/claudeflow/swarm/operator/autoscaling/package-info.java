@NullMarked
package io.claudeflow.swarm.operator.autoscaling;

import org.jspecify.annotations.NullMarked;
