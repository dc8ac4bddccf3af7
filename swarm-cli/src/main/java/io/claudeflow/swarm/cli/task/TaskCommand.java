package io.claudeflow.swarm.cli.task;

import io.claudeflow.swarm.cli.options.CommandGroup;
import picocli.CommandLine.Command;

/** {@code swarm task}, the parent of the task commands. */
@Command(name = "task", description = "Submit, list, follow, retry, draw, approve, cancel and delete tasks, and download their files.")
public final class TaskCommand extends CommandGroup {}
