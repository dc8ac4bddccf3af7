package io.claudeflow.swarm.cli.decision;

import io.claudeflow.swarm.cli.options.CommandGroup;
import picocli.CommandLine.Command;

/** {@code swarm decision}, the parent of the decision commands. */
@Command(name = "decision", description = "Put questions to a vote of the agents, and inspect the votes and outcomes.")
public final class DecisionCommand extends CommandGroup {}
