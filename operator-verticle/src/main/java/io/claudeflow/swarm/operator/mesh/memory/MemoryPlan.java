package io.claudeflow.swarm.operator.mesh.memory;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmMemory;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.mesh.memory.DeclaredEntry;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.fabric8.kubernetes.api.model.IntOrString;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Next action for a SwarmMemory. Pure. */
sealed interface MemoryPlan {
    /** Default priority of an entry. */
    int ORDINARY = 50;

    /** Write this entry to the memory. */
    record Keep(DeclaredEntry entry) implements MemoryPlan {}

    /** Do nothing until the spec or the SwarmCluster changes; the condition says why. */
    record Leave(ConditionState ready) implements MemoryPlan {}

    static MemoryPlan of(SwarmMemory memory, SwarmCluster cluster, Instant now) {
        if (cluster.getSpec().memoryOrDefault() == null) {
            return new Leave(
                    ConditionState.no(ConditionCatalog.READY, ConditionCatalog.MEMORY_UNAVAILABLE, "SwarmCluster '"
                            + cluster.getMetadata().getName() + "' has no memory; add spec.memory to it."));
        }
        var expires = expires(memory, now);
        if (expires != null && !now.isBefore(expires)) {
            return new Leave(ConditionState.no(ConditionCatalog.READY, ConditionCatalog.EXPIRED,
                    "Its time was over at " + expires + "; it is written again when the spec changes."));
        }
        var spec = memory.getSpec();
        return new Keep(new DeclaredEntry(Objects.requireNonNullElse(spec.namespace(), "default"), spec.key(),
                spec.value(), Objects.requireNonNullElse(spec.type(), ""), spec.tags(), sharedWith(spec.sharedWith()),
                Objects.requireNonNullElse(spec.priority(), ORDINARY), spec.compression(),
                Boolean.TRUE.equals(spec.encryption()), expires));
    }

    private static List<String> sharedWith(@Nullable List<String> agents) {
        return agents == null ? List.of() : agents.isEmpty() ? DeclaredEntry.NOBODY : agents;
    }

    /** Whether the status is for the present generation of the spec. */
    static boolean isObserved(SwarmMemory memory) {
        var status = memory.getStatus();
        return status != null && memory.getMetadata().getGeneration().equals(status.observedGeneration());
    }

    /** The ttl counts from the first write of this generation: an entry that is written again gets the rest of its time. */
    private static @Nullable Instant expires(SwarmMemory memory, Instant now) {
        var written = isObserved(memory) ? memory.getStatus().expiresAt() : null;
        if (written != null) {
            return Instant.parse(written);
        }
        var ttl = ttl(memory.getSpec().ttl());
        return ttl.isZero() ? null : now.plus(ttl).truncatedTo(ChronoUnit.MILLIS);
    }

    private static Duration ttl(@Nullable IntOrString said) {
        return said == null ? Duration.ZERO : Durations.parseOrSeconds(String.valueOf(said.getValue()));
    }
}
