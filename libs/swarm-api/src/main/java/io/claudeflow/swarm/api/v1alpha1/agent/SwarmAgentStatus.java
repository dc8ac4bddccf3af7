package io.claudeflow.swarm.api.v1alpha1.agent;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonValue;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import io.claudeflow.swarm.api.v1alpha1.schema.EnumWords;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The status of an agent, written by the mesh operator. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record SwarmAgentStatus(
        @JsonPropertyDescription("Pending, Starting, Connected, Disconnected, Draining or Failed.") //
        @Nullable Phase phase,
        @JsonPropertyDescription("Generation of the spec that this status describes.") //
        @Nullable Long observedGeneration,
        @JsonPropertyDescription("UID of the SwarmCluster that adopted this resource; it never changes once set.") //
        @Nullable String clusterUid,
        @JsonPropertyDescription("Name of its pod.") //
        @Nullable String podName,
        @JsonPropertyDescription("Whether it has an open stream to the hive-mind.") //
        @Nullable Boolean connected,
        @JsonPropertyDescription("Number of steps that it is running.") //
        @Nullable Integer running,
        @JsonPropertyDescription("Current conditions, one for each type.") //
        List<Condition> conditions) {
    public SwarmAgentStatus {
        conditions = Absent.list(conditions);
    }

    /** The status of an agent that no swarm has taken. */
    public static SwarmAgentStatus pending(List<Condition> conditions) {
        return new SwarmAgentStatus(Phase.PENDING, null, null, null, null, null, conditions);
    }

    public SwarmAgentStatus withoutRunning() {
        return new SwarmAgentStatus(phase, observedGeneration, clusterUid, podName, connected, null, conditions);
    }

    public enum Phase {
        PENDING,
        STARTING,
        CONNECTED,
        DISCONNECTED,
        DRAINING,
        FAILED;

        @JsonValue
        public String word() {
            return EnumWords.pascal(this);
        }
    }
}
