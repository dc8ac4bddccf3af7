package io.claudeflow.swarm.cli.memory;

import io.claudeflow.swarm.cli.options.CommandGroup;
import picocli.CommandLine.Command;

/** {@code swarm memory}, the parent of the memory commands. */
@Command(name = "memory", description = "Read and write the shared memory of a swarm.")
public final class MemoryCommand extends CommandGroup {}
