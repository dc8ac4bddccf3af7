package io.claudeflow.swarm.operator.mesh.memory;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmMemory;
import io.claudeflow.swarm.api.v1alpha1.cluster.MemorySpec;
import io.claudeflow.swarm.api.v1alpha1.memory.SwarmMemoryStatus;
import io.claudeflow.swarm.mesh.memory.DeclaredEntry;
import io.claudeflow.swarm.mesh.memory.MemoryReply.Kept;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.claudeflow.swarm.operator.shared.reference.ClusterResolution;
import io.claudeflow.swarm.operator.shared.reference.MemoryBinding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Computes a SwarmMemory's status. Pure. */
final class MemoryStatus {
    private MemoryStatus() {}

    /** Status of an entry that is in the memory. */
    static SwarmMemoryStatus kept(SwarmMemory memory, SwarmCluster cluster, DeclaredEntry entry, Kept kept,
            Instant now) {
        var before = memory.getStatus() == null ? null : memory.getStatus().accessCount();
        var backend = Objects.requireNonNull(cluster.getSpec().memoryOrDefault()).type();
        var status = new SwarmMemoryStatus(null, null, kept.size(), kept.storedSize(), kept.version(),
                entry.expires() == null ? null : entry.expires().toString(),
                Objects.requireNonNullElse(backend, MemorySpec.Backend.REDIS).word(),
                kept.reads() + Objects.requireNonNullElse(before, 0L), List.of());
        return said(status, memory, cluster,
                ConditionState.yes(ConditionCatalog.READY, ConditionCatalog.STORED, "The memory has it."), now);
    }

    /** Status of an entry that is not in the memory, or not known to be; keeps the other fields if they are for the same generation. */
    static SwarmMemoryStatus missing(SwarmMemory memory, SwarmCluster cluster, ConditionState ready, Instant now) {
        var status = MemoryPlan.isObserved(memory) ? memory.getStatus() : SwarmMemoryStatus.of(List.of());
        return said(status, memory, cluster, ready, now);
    }

    private static SwarmMemoryStatus said(SwarmMemoryStatus status, SwarmMemory memory, SwarmCluster cluster,
            ConditionState ready, Instant now) {
        var facts = new ArrayList<>(List.of(ClusterResolution.resolved(cluster.getMetadata().getName()), ready));
        if (ready.reason().equals(ConditionCatalog.EXPIRED)) {
            facts.add(ConditionState.yes(ConditionCatalog.EXPIRED, ConditionCatalog.EXPIRED, ready.message()));
        }
        long generation = memory.getMetadata().getGeneration();
        var before = new MemoryBinding().conditions(memory);
        return status.observed(generation, cluster.getMetadata().getUid(),
                Conditions.of(facts, before, generation, now));
    }
}
