package io.claudeflow.swarm.cli.task.submit;

import io.claudeflow.swarm.cli.options.NamespaceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.target.KubeTarget;
import io.claudeflow.swarm.client.target.RunRecord;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Like {@link NamespaceOptions}, but without the old option {@code --name} for the local swarm, because here it names the task. */
final class SubmitOptions {
    @Option(names = "--swarm", paramLabel = "NAME", description = "Name of the local swarm. Default: local.")
    @Nullable
    String swarm;

    @Option(names = "--data-dir", paramLabel = "DIR", description = "The swarm's data directory. Default: ~/.local/state/swarm/NAME.")
    @Nullable
    Path dataDirectory;

    @Option(names = "--kubeconfig", paramLabel = "FILE", description = "Use the API server of this kubeconfig. Default: the swarm given by --swarm or --data-dir, "
            + "otherwise the server in KUBECONFIG, otherwise the swarm 'local'.")
    @Nullable
    Path kubeconfig;

    @Option(names = {"-n",
        "--namespace"}, paramLabel = "NAMESPACE", description = "The Kubernetes namespace. Default: the one in the kubeconfig, otherwise 'default'.")
    @Nullable
    String namespace;

    KubeTarget target(CommandContext context) {
        return KubeTarget.choose(context, kubeconfig, swarm, dataDirectory);
    }

    String of(KubeApi api) {
        return namespace == null ? api.namespace() : namespace;
    }

    /** Where the swarm was started, if it is a local one. */
    Optional<Path> startDirectory(CommandContext context) {
        return target(context).localSwarm()
                .flatMap(data -> RunRecord.running(data.runRecord()))
                .map(RunRecord::directory)
                .filter(directory -> !directory.isEmpty())
                .map(Path::of);
    }
}
