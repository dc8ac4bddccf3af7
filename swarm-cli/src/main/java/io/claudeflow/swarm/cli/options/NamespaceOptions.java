package io.claudeflow.swarm.cli.options;

import io.claudeflow.swarm.client.kube.KubeApi;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options for the API server and its namespace. */
public final class NamespaceOptions {
    @Mixin
    public ServerOptions server = new ServerOptions();

    @Option(names = {"-n",
        "--namespace"}, paramLabel = "NAMESPACE", description = "The Kubernetes namespace. Default: the one in the kubeconfig, otherwise 'default'.")
    @Nullable
    public String namespace;

    public String of(KubeApi api) {
        return namespace == null ? api.namespace() : namespace;
    }
}
