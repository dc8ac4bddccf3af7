package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The autoscaler's last decision, written by the mesh operator with a field manager of its own. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record AutoscalingStatus(
        @JsonPropertyDescription("Agents that the autoscaler wants.") //
        int desired,
        @JsonPropertyDescription("Why.") //
        String message,
        @JsonPropertyDescription("Problems that prevent it from fully applying spec.autoscaling.") //
        List<String> problems,
        @JsonPropertyDescription("The last change of spec.replicas.") //
        ScaleStatus scale,
        @JsonPropertyDescription("What the agents have cost in the month of updatedAt (UTC), by cost.prices.") //
        @Nullable Double costThisMonth,
        @JsonPropertyDescription("When this was written (RFC 3339).") //
        String updatedAt) {
    public AutoscalingStatus {
        problems = Absent.list(problems);
    }

    /** It is written before spec.replicas, so that the autoscaler's changes can be told from those of others. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record ScaleStatus(
            @JsonPropertyDescription("Its new value.") //
            int replicas,
            @JsonPropertyDescription("The first generation of the spec with that value.") //
            long generation,
            @JsonPropertyDescription("Idle agents that are deleted for it.") //
            List<String> retiring,
            @JsonPropertyDescription("When it was seen (RFC 3339), if the change was not made by the autoscaler.") //
            @Nullable String manualAt) {
        public ScaleStatus {
            retiring = Absent.list(retiring);
        }
    }
}
