package io.claudeflow.swarm.operator.shared.reference;

import io.claudeflow.swarm.api.v1alpha1.SwarmMemory;
import io.claudeflow.swarm.api.v1alpha1.memory.SwarmMemoryStatus;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Binding of SwarmMemories to a SwarmCluster. */
public final class MemoryBinding implements ClusterBinding<SwarmMemory, SwarmMemoryStatus> {
    @Override
    public SwarmMemory empty() {
        return new SwarmMemory();
    }

    @Override
    public @Nullable String clusterRef(SwarmMemory memory) {
        return memory.getSpec().clusterRef();
    }

    @Override
    public @Nullable String boundUid(SwarmMemory memory) {
        return memory.getStatus() == null ? null : memory.getStatus().clusterUid();
    }

    @Override
    public List<Condition> conditions(SwarmMemory memory) {
        return memory.getStatus() == null ? List.of() : memory.getStatus().conditions();
    }

    @Override
    public SwarmMemoryStatus waiting(SwarmMemory memory, List<Condition> conditions) {
        return SwarmMemoryStatus.of(conditions);
    }
}
