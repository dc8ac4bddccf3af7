/** Checks the PromQL of a swarm's alert rules, and limits it to that swarm. */
@NullMarked
package io.claudeflow.swarm.operator.cluster.monitoring;

import org.jspecify.annotations.NullMarked;
