package io.claudeflow.swarm.cli.command;

import picocli.CommandLine.Command;

/** {@code swarm decision}, the parent of the decision commands. */
@Command(name = "decision", description = "Let the agents of a swarm decide, and see how and why they did.")
public final class DecisionCommand extends CommandGroup {}
