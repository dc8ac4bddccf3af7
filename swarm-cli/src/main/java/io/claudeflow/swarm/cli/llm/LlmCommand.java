package io.claudeflow.swarm.cli.llm;

import io.claudeflow.swarm.cli.options.CommandGroup;
import picocli.CommandLine.Command;

/** {@code swarm llm}. */
@Command(name = "llm", description = "Connect a language model to a swarm, and check it.")
public final class LlmCommand extends CommandGroup {}
