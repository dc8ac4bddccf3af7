package io.claudeflow.swarm.cli.options;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that limits the wait for a task. */
public final class WaitTimeoutOption {
    @Option(names = "--wait-timeout", paramLabel = "TIME", description = "Maximum time to wait for the task. Default: no limit.", converter = DurationConverter.class)
    public @Nullable Duration limit;
}
