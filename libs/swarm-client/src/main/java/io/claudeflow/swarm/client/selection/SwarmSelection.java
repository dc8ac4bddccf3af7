package io.claudeflow.swarm.client.selection;

import io.claudeflow.swarm.client.caller.Caller;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The SwarmCluster that a user has selected. A null component has its default.
 *
 * @param name the name of a local swarm
 */
public record SwarmSelection(@Nullable Path kubeconfig, @Nullable String name, @Nullable Path dataDirectory,
        @Nullable String namespace, @Nullable String cluster) {
    /** The selected API server. Starts nothing, and throws Unavailable for a local swarm that does not run. */
    public KubeTarget target(Caller caller) {
        return KubeTarget.choose(caller, kubeconfig, name, dataDirectory);
    }

    /** The directory of the selected local swarm, whether it runs or not; empty for any other cluster. */
    public Optional<DataDirectory> localData(Caller caller) {
        return KubeTarget.localData(caller, kubeconfig, name, dataDirectory);
    }

    /** @param fallback the namespace of the kubeconfig */
    public String namespaceOr(String fallback) {
        return namespace == null ? fallback : namespace;
    }
}
