/** The present values of metrics. Times are monotonic seconds. */
@NullMarked
package io.claudeflow.swarm.autoscaler.metric;

import org.jspecify.annotations.NullMarked;
