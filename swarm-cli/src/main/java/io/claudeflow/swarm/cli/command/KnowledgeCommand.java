package io.claudeflow.swarm.cli.command;

import picocli.CommandLine.Command;

/** {@code swarm knowledge}, the parent of its commands. */
@Command(name = "knowledge", description = "Read and review what the agents of a swarm have found out.")
public final class KnowledgeCommand extends CommandGroup {}
