package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonValue;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import io.claudeflow.swarm.api.v1alpha1.schema.EnumWords;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.model.annotation.LabelSelector;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The status of a swarm. The mesh operator writes {@code mesh}, {@code autoscaling} and {@code backups}, and the cluster operator the rest; each owns the conditions of the types
 * that it writes.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record SwarmClusterStatus(
        @JsonPropertyDescription("Pending, Starting, Ready, Degraded or Draining.") //
        @Nullable Phase phase,
        @JsonPropertyDescription("Generation of the spec that this status describes.") //
        @Nullable Long observedGeneration,
        @JsonPropertyDescription("Release that the swarm runs.") //
        @Nullable String release,
        @JsonPropertyDescription("Agents that the cluster has made; for kubectl scale.") //
        @StatusReplicas @Nullable Integer replicas,
        @JsonPropertyDescription("Label selector of the agents that the cluster has made; for kubectl scale.") //
        @LabelSelector @Nullable String selector,
        @JsonPropertyDescription("Numbers of agents.") //
        @Nullable AgentCounts agents,
        @JsonPropertyDescription("What the mesh operator reports.") //
        @Nullable MeshStatus mesh,
        @JsonPropertyDescription("What the autoscaler has decided.") //
        @Nullable AutoscalingStatus autoscaling,
        @JsonPropertyDescription("The backups.") //
        @Nullable BackupStatus backups,
        @JsonPropertyDescription("Addresses by service, for example hivemind, memory, metrics.") //
        Map<String, String> endpoints,
        @JsonPropertyDescription("Current conditions, one for each type.") //
        List<Condition> conditions) {
    public SwarmClusterStatus {
        endpoints = Absent.map(endpoints);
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

    public enum Phase {
        PENDING,
        STARTING,
        READY,
        DEGRADED,
        DRAINING;

        @JsonValue
        public String word() {
            return EnumWords.pascal(this);
        }
    }

    /** Numbers of agents. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record AgentCounts(
            @JsonPropertyDescription("Agents that the spec asks for.") //
            @Nullable Integer wanted,
            @JsonPropertyDescription("Agents that the cluster has made.") //
            @Nullable Integer made,
            @JsonPropertyDescription("Agents with an open stream to the hive-mind.") //
            @Nullable Integer connected,
            @JsonPropertyDescription("Manually created agents that joined; they do not count towards replicas.") //
            @Nullable Integer joined) {}

    /** Sets fields by name. Not thread-safe. */
    public static final class Builder {
        private @Nullable Phase phase;
        private @Nullable Long observedGeneration;
        private @Nullable String release;
        private @Nullable Integer replicas;
        private @Nullable String selector;
        private @Nullable AgentCounts agents;
        private @Nullable MeshStatus mesh;
        private @Nullable AutoscalingStatus autoscaling;
        private @Nullable BackupStatus backups;
        private Map<String, String> endpoints = Map.of();
        private List<Condition> conditions = List.of();

        private Builder() {}

        private Builder(SwarmClusterStatus from) {
            phase = from.phase;
            observedGeneration = from.observedGeneration;
            release = from.release;
            replicas = from.replicas;
            selector = from.selector;
            agents = from.agents;
            mesh = from.mesh;
            autoscaling = from.autoscaling;
            backups = from.backups;
            endpoints = from.endpoints;
            conditions = from.conditions;
        }

        public Builder phase(@Nullable Phase value) {
            phase = value;
            return this;
        }

        public Builder observedGeneration(@Nullable Long value) {
            observedGeneration = value;
            return this;
        }

        public Builder release(@Nullable String value) {
            release = value;
            return this;
        }

        public Builder replicas(@Nullable Integer value) {
            replicas = value;
            return this;
        }

        public Builder selector(@Nullable String value) {
            selector = value;
            return this;
        }

        public Builder agents(@Nullable AgentCounts value) {
            agents = value;
            return this;
        }

        public Builder mesh(@Nullable MeshStatus value) {
            mesh = value;
            return this;
        }

        public Builder autoscaling(@Nullable AutoscalingStatus value) {
            autoscaling = value;
            return this;
        }

        public Builder backups(@Nullable BackupStatus value) {
            backups = value;
            return this;
        }

        public Builder endpoints(Map<String, String> value) {
            endpoints = value;
            return this;
        }

        public Builder conditions(List<Condition> value) {
            conditions = value;
            return this;
        }

        public SwarmClusterStatus build() {
            return new SwarmClusterStatus(phase, observedGeneration, release, replicas, selector, agents, mesh,
                    autoscaling,
                    backups, endpoints, conditions);
        }
    }
}
