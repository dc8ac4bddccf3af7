package io.claudeflow.swarm.api.v1alpha1.memory;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The status of an entry, written by the mesh operator. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record SwarmMemoryStatus(
        @JsonPropertyDescription("Generation of the spec that this status describes.") //
        @Nullable Long observedGeneration,
        @JsonPropertyDescription("UID of the SwarmCluster that adopted this resource; it never changes once set.") //
        @Nullable String clusterUid,
        @JsonPropertyDescription("Bytes of the value.") //
        @Nullable Long size,
        @JsonPropertyDescription("Bytes that it takes in the backend.") //
        @Nullable Long storedSize,
        @JsonPropertyDescription("Version of the entry; each write raises it.") //
        @Nullable Long version,
        @JsonPropertyDescription("When it expires (RFC 3339); absent if it never does.") //
        @Nullable String expiresAt,
        @JsonPropertyDescription("Storage backend: redis, hazelcast or etcd.") //
        @Nullable String backend,
        @JsonPropertyDescription("Number of reads. It may lag by half a minute.") //
        @Nullable Long accessCount,
        @JsonPropertyDescription("Current conditions, one for each type.") //
        List<Condition> conditions) {
    public SwarmMemoryStatus {
        conditions = Absent.list(conditions);
    }

    /** The status of an entry about which the memory has said nothing. */
    public static SwarmMemoryStatus of(List<Condition> conditions) {
        return new SwarmMemoryStatus(null, null, null, null, null, null, null, null, conditions);
    }

    /** A copy for that generation and cluster, with other conditions. */
    public SwarmMemoryStatus observed(long generation, String ofCluster, List<Condition> others) {
        return new SwarmMemoryStatus(generation, ofCluster, size, storedSize, version, expiresAt, backend, accessCount,
                others);
    }
}
