package io.claudeflow.swarm.cli.knowledge;

import io.claudeflow.swarm.cli.options.CommandGroup;
import picocli.CommandLine.Command;

/** {@code swarm knowledge}, the parent of its commands. */
@Command(name = "knowledge", description = "Read and review the findings that the agents of a swarm have shared.")
public final class KnowledgeCommand extends CommandGroup {}
