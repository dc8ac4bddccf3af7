package io.claudeflow.swarm.api.v1alpha1.task;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonValue;
import io.claudeflow.swarm.api.v1alpha1.schema.EnumWords;
import io.claudeflow.swarm.api.v1alpha1.schema.Patterns;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** When a template creates tasks. The fields mean what they do in a CronJob. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScheduleSpec(
        @JsonPropertyDescription("Minute, hour, day of the month, month and day of the week, for example */5 * * * *; or @hourly, @daily, @weekly, @monthly, @yearly or an interval such as @every 90m.") //
        @Required @Size(min = 1, max = 256) String cron,
        @JsonPropertyDescription("For example Europe/Berlin. Default UTC.") //
        @Size(min = 1, max = 64) @Nullable String timeZone,
        @JsonPropertyDescription("If the last run has not ended: Allow starts the next one beside it, Forbid waits for its end, and Replace deletes it. Default Allow.") //
        @Nullable ConcurrencyPolicy concurrencyPolicy,
        @JsonPropertyDescription("How late a run may still start, for example 10m. Default: no limit.") //
        @Size(max = Patterns.DURATION_LENGTH) @Pattern(Patterns.DURATION) @Nullable String startingDeadline,
        @JsonPropertyDescription("How many completed runs are kept, and how many failed or cancelled ones. Default 3. In addition, a run from swarm task submit --from is kept for an hour after its end.") //
        @Min(0) @Max(1000) @Nullable Integer keep) {

    /** What happens when a run is due while an earlier one has not ended. */
    public enum ConcurrencyPolicy {
        ALLOW,
        FORBID,
        REPLACE;

        @JsonValue
        public String word() {
            return EnumWords.pascal(this);
        }
    }
}
