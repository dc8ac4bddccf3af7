package io.claudeflow.swarm.cli.command;

import io.claudeflow.swarm.cli.adapter.kube.KubeApi;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options for the API server and its namespace. */
final class NamespaceOptions {
    @Mixin
    ServerOptions server = new ServerOptions();

    @Option(names = {"-n",
        "--namespace"}, paramLabel = "NAMESPACE", description = "The Kubernetes namespace. Default: the one in the kubeconfig, otherwise 'default'.")
    @Nullable
    String namespace;

    String of(KubeApi api) {
        return namespace == null ? api.namespace() : namespace;
    }
}
