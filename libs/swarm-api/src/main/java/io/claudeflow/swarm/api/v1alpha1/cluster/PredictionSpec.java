package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.claudeflow.swarm.api.v1alpha1.schema.Patterns;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** Scaling by a forecast of the load. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PredictionSpec(
        @JsonPropertyDescription("The neural service's model, used while its forecast error is the smallest. Default: swarm-load.") //
        @Size(max = 253) @Nullable String model,
        @JsonPropertyDescription("How far ahead to look, for example 5m; capped at 1h. Default: the time that agents take to start, plus 8s.") //
        @Size(max = Patterns.DURATION_LENGTH) @Pattern(Patterns.DURATION) @Nullable String horizon,
        @JsonPropertyDescription("Share of forecasts that the real load should stay below, above 0 and below 1."
                + " Default: adapted so that 1 % of the steps wait more than 2s.") //
        @Min(value = 0, inclusive = false) @Max(value = 1, inclusive = false) @Nullable BigDecimal confidence,
        @JsonPropertyDescription("Period after which the load repeats, for example 1d; capped at 1d. Default: none.") //
        @Size(max = Patterns.DURATION_LENGTH) @Pattern(Patterns.DURATION) @Nullable String season) {}
