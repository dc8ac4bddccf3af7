package io.claudeflow.swarm.operator.mesh.agent;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import org.jspecify.annotations.Nullable;

/** Cache of the Pods of the swarm's agents. */
interface AgentPods {
    /** The Pod with the agent's name, or null. */
    @Nullable
    Pod of(HasMetadata agent);

    /** Puts a created Pod into the cache until the watch delivers it. */
    void made(Pod pod);
}
