/** Tests of alert rules and dashboards. */
@NullMarked
package io.claudeflow.swarm.operator.cluster.adapter.monitoring;

import org.jspecify.annotations.NullMarked;
