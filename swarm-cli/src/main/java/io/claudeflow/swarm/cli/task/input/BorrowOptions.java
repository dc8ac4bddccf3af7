package io.claudeflow.swarm.cli.task.input;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that say what a task borrows from the machine of a local swarm. */
public final class BorrowOptions {
    @Option(names = "--borrow", negatable = true, description = "On a local swarm, let commands use the toolchains and dependencies that are installed for the inputs. Default: on, unless the task has items.")
    public @Nullable Boolean borrow;
    @Mixin
    public PrivateOptions named = new PrivateOptions();
}
