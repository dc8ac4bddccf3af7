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
    public static final SwarmClusterStatus NONE = ofMesh(null, null, List.of());

    public SwarmClusterStatus {
        endpoints = Absent.map(endpoints);
        conditions = Absent.list(conditions);
    }

    /** The part that the mesh operator reports of the hive-mind and the backups. */
    public static SwarmClusterStatus ofMesh(@Nullable MeshStatus mesh, @Nullable BackupStatus backups,
            List<Condition> conditions) {
        return new SwarmClusterStatus(null, null, null, null, null, null, mesh, null, backups, Map.of(), conditions);
    }

    /** The part that the mesh operator reports of the autoscaler. */
    public static SwarmClusterStatus ofAutoscaling(@Nullable AutoscalingStatus autoscaling) {
        return new SwarmClusterStatus(null, null, null, null, null, null, null, autoscaling, null, Map.of(), List.of());
    }

    /** The fields that the cluster operator writes, with these conditions. */
    public SwarmClusterStatus partOfClusterOperator(List<Condition> own) {
        return new SwarmClusterStatus(phase, observedGeneration, release, replicas, selector, agents, null, null, null,
                endpoints, own);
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
}
