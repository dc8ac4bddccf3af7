/** {@code swarm monitoring}: prints the alert rules and the dashboards. */
@NullMarked
package io.claudeflow.swarm.cli.monitoring;

import org.jspecify.annotations.NullMarked;
