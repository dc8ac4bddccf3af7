/** Keeps the objects that hold a swarm's alert rules and dashboards. */
@NullMarked
package io.claudeflow.swarm.operator.cluster.adapter.monitoring;

import org.jspecify.annotations.NullMarked;
