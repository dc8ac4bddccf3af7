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

    /** An empty builder. */
    public static Builder builder() {
        return new Builder();
    }

    /** A builder with these values. */
    public Builder toBuilder() {
        return new Builder(this);
    }

    /** Sets fields by name. Not thread-safe. */
    public static final class Builder {
        private @Nullable Long observedGeneration;
        private @Nullable String clusterUid;
        private @Nullable Long size;
        private @Nullable Long storedSize;
        private @Nullable Long version;
        private @Nullable String expiresAt;
        private @Nullable String backend;
        private @Nullable Long accessCount;
        private List<Condition> conditions = List.of();

        private Builder() {}

        private Builder(SwarmMemoryStatus from) {
            observedGeneration = from.observedGeneration;
            clusterUid = from.clusterUid;
            size = from.size;
            storedSize = from.storedSize;
            version = from.version;
            expiresAt = from.expiresAt;
            backend = from.backend;
            accessCount = from.accessCount;
            conditions = from.conditions;
        }

        public Builder observedGeneration(@Nullable Long value) {
            observedGeneration = value;
            return this;
        }

        public Builder clusterUid(@Nullable String value) {
            clusterUid = value;
            return this;
        }

        public Builder size(@Nullable Long value) {
            size = value;
            return this;
        }

        public Builder storedSize(@Nullable Long value) {
            storedSize = value;
            return this;
        }

        public Builder version(@Nullable Long value) {
            version = value;
            return this;
        }

        public Builder expiresAt(@Nullable String value) {
            expiresAt = value;
            return this;
        }

        public Builder backend(@Nullable String value) {
            backend = value;
            return this;
        }

        public Builder accessCount(@Nullable Long value) {
            accessCount = value;
            return this;
        }

        public Builder conditions(List<Condition> value) {
            conditions = value;
            return this;
        }

        public SwarmMemoryStatus build() {
            return new SwarmMemoryStatus(observedGeneration, clusterUid, size, storedSize, version, expiresAt, backend,
                    accessCount, conditions);
        }
    }
}
