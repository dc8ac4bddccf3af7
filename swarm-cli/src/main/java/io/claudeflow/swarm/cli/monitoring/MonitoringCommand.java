package io.claudeflow.swarm.cli.monitoring;

import io.claudeflow.swarm.cli.options.CommandGroup;
import picocli.CommandLine.Command;

/** {@code swarm monitoring}, the parent of the monitoring commands. */
@Command(name = "monitoring", description = "Print alert rules and dashboards for your own Prometheus and Grafana.")
public final class MonitoringCommand extends CommandGroup {}
