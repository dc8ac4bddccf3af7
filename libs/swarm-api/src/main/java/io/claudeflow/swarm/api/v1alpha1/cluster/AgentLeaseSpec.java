package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.claudeflow.swarm.api.v1alpha1.schema.Patterns;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The lease that agents renew with their heartbeats. */
@ValidationRule(value = "duration(self.heartbeat) + duration(self.heartbeat) <= duration(self.duration)", //
        message = "heartbeat must be at most half of duration, so that one lost heartbeat costs nothing")
@ValidationRule(value = "!has(self.grace) || duration(self.grace) < duration(self.duration)", //
        message = "grace must be shorter than duration")
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AgentLeaseSpec(
        @JsonPropertyDescription("How long an agent may be silent, for example 30s. Default 5s.") //
        @Default("5s") @Size(max = Patterns.DURATION_LENGTH) @Pattern(Patterns.SHORT_DURATION) @Nullable String duration,
        @JsonPropertyDescription("Interval of heartbeats, at most half of the duration. Default 1s.") //
        @Default("1s") @Size(max = Patterns.DURATION_LENGTH) @Pattern(Patterns.SHORT_DURATION) @Nullable String heartbeat,
        @JsonPropertyDescription("Safety margin: an agent that gets no answer stops its steps this long before its"
                + " lease ends, and they are reassigned this long after it ends. It must cover the time to stop and clock"
                + " drift. Default: a fifth of the duration.") //
        @Size(max = Patterns.DURATION_LENGTH) @Pattern(Patterns.SHORT_DURATION) @Nullable String grace) {}
