package io.claudeflow.swarm.cli.options;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.selection.KubeTarget;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that select the API server. */
public final class ServerOptions {
    @Mixin
    SwarmOptions swarm = new SwarmOptions();

    @Option(names = "--kubeconfig", paramLabel = "FILE", description = "Use the API server of this kubeconfig. Default: the swarm given by --swarm or --data-dir, "
            + "otherwise the server in KUBECONFIG, otherwise the swarm 'local'.")
    @Nullable
    Path kubeconfig;

    public KubeApi open(CommandContext context) {
        return KubeApi.open(target(context));
    }

    public KubeTarget target(CommandContext context) {
        return KubeTarget.choose(context, kubeconfig, swarm.name, swarm.dataDirectory);
    }
}
