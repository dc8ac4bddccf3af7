package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import java.math.BigDecimal;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How to limit the cost of agents. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record CostSpec(
        @JsonPropertyDescription("Agents on interruptible nodes.") //
        @Nullable SpotSpec spot,
        @JsonPropertyDescription("Maximum monthly cost of the agents, in the currency of the price table.") //
        @Min(0) @Nullable BigDecimal monthlyBudget,
        @JsonPropertyDescription("Hourly price of an agent by type; the key default is for all other types.") //
        @Size(max = 65) Map<String, @Min(0) BigDecimal> prices) {
    public CostSpec {
        prices = Absent.map(prices);
    }

    /** Agents on interruptible nodes. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record SpotSpec(
            @JsonPropertyDescription("Share of agents on interruptible nodes, 0 to 1. Default 0.") //
            @Min(0) @Max(1) @Nullable BigDecimal share,
            @JsonPropertyDescription("Whether an agent goes to an ordinary node when no interruptible one is"
                    + " available. Default true.") //
            @Nullable Boolean fallback,
            @JsonPropertyDescription("Labels of interruptible nodes; taints with these keys are tolerated.") //
            @Size(max = 8) Map<String, String> nodeSelector) {
        public SpotSpec {
            nodeSelector = Absent.map(nodeSelector);
        }
    }
}
