package io.claudeflow.swarm.cli.options;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.selection.DataDirectory;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that select a local swarm. */
public final class SwarmOptions {
    @Option(names = "--swarm", paramLabel = "NAME", description = "Name of the local swarm. Default: local.")
    @Nullable
    String name;

    @Option(names = "--data-dir", paramLabel = "DIR", description = "The swarm's data directory, with its kubeconfig, journal, volumes and logs. Default: ~/.local/state/swarm/NAME.")
    @Nullable
    Path dataDirectory;

    public DataDirectory data(CommandContext context) {
        return DataDirectory.of(context, name, dataDirectory);
    }
}
