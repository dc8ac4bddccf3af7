/**
 * Builds a swarm's alert rules and dashboards in the formats of Prometheus and Grafana, and checks their PromQL. The operator
 * installs them, and the command prints them.
 */
@NullMarked
package io.claudeflow.swarm.spec.monitoring;

import org.jspecify.annotations.NullMarked;
