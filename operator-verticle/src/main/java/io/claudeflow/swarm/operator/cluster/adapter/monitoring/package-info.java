/** Writes a swarm's alert rules and dashboards in the formats of Prometheus and Grafana, and keeps their objects. */
@NullMarked
package io.claudeflow.swarm.operator.cluster.adapter.monitoring;

import org.jspecify.annotations.NullMarked;
