package io.claudeflow.swarm.api.v1alpha1.consensus;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonValue;
import io.claudeflow.swarm.api.v1alpha1.schema.EnumWords;
import org.jspecify.annotations.Nullable;

/** What a voter may do with its ballot. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BallotsSpec(
        @JsonPropertyDescription("Whether a ballot may be changed until the close; needs close: deadline. Default"
                + " false.") //
        @Nullable Boolean revote,
        @JsonPropertyDescription("Whether the answers to a task are the ballots (allowed), or are judged by the agents that have not"
                + " given them (excluded). Default allowed.") //
        @Nullable Own own) {
    /** Whether agents may vote for their own answers. */
    public enum Own {
        ALLOWED,
        EXCLUDED;

        @JsonValue
        public String word() {
            return EnumWords.lower(this);
        }
    }
}
