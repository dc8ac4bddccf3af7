package io.claudeflow.swarm.cli.command;

import picocli.CommandLine.Command;

/** {@code swarm monitoring}, the parent of the monitoring commands. */
@Command(name = "monitoring", description = "Print alert rules and dashboards for your own Prometheus and Grafana.")
public final class MonitoringCommand extends CommandGroup {}
