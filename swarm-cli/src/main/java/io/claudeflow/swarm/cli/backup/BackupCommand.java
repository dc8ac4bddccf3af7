package io.claudeflow.swarm.cli.backup;

import io.claudeflow.swarm.cli.options.CommandGroup;
import picocli.CommandLine.Command;

/** {@code swarm backup}, the parent of its commands. */
@Command(name = "backup", description = "Create, list and delete the backups of a swarm.")
public final class BackupCommand extends CommandGroup {}
