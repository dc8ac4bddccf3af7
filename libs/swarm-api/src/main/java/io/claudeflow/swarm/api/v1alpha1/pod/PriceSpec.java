package io.claudeflow.swarm.api.v1alpha1.pod;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** What a million tokens of a model cost, in one currency for the whole swarm. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record PriceSpec(
        @JsonPropertyDescription("Price of a million input tokens.") //
        @Required @Min(0) BigDecimal input,
        @JsonPropertyDescription("Price of a million output tokens.") //
        @Required @Min(0) BigDecimal output,
        @JsonPropertyDescription("Price of a million input tokens that are read from the cache. Default: input.") //
        @Min(0) @Nullable BigDecimal cacheRead,
        @JsonPropertyDescription("Price of a million input tokens that are written to the cache. Default: input.") //
        @Min(0) @Nullable BigDecimal cacheWrite,
        @JsonPropertyDescription("USD. A swarm that has a price without a currency uses only such prices, and neither the table of prices nor the costs that providers report.") //
        @Nullable Currency currency) {
    /** The currency of the table of prices. */
    public enum Currency {
        USD
    }
}
