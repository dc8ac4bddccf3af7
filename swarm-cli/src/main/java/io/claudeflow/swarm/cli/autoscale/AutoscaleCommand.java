package io.claudeflow.swarm.cli.autoscale;

import io.claudeflow.swarm.cli.options.CommandGroup;
import picocli.CommandLine.Command;

/** {@code swarm autoscale}, the parent of the autoscale commands. */
@Command(name = "autoscale", description = "Explain the autoscaler's decisions, and try a policy on a trace.")
public final class AutoscaleCommand extends CommandGroup {}
