package io.claudeflow.swarm.cli.model;

import io.claudeflow.swarm.cli.options.CommandGroup;
import picocli.CommandLine.Command;

/** {@code swarm model}, the parent of the model commands. */
@Command(name = "model", description = "List, push, run, train and roll back the models of a swarm.")
public final class ModelCommand extends CommandGroup {}
