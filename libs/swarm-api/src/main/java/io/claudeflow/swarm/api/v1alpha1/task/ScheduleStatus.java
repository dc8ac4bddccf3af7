package io.claudeflow.swarm.api.v1alpha1.task;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The runs of a template. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScheduleStatus(
        @JsonPropertyDescription("When the next run is due (RFC 3339).") //
        @Nullable String nextRunAt,
        @JsonPropertyDescription("When the last run that was started was due (RFC 3339).") //
        @Nullable String lastRunAt,
        @JsonPropertyDescription("Name of the SwarmTask of that run.") //
        @Nullable String lastRun,
        @JsonPropertyDescription("When its times were last changed, or when it was first resumed after a restore (RFC 3339). No run that was due earlier starts.") //
        @Nullable String resumedAt,
        @JsonPropertyDescription("The cron expression and the time zone that are in effect.") //
        @Nullable String times,
        @JsonPropertyDescription("When repositories.reviews was turned on (RFC 3339). Earlier labels and reviews on pull requests start nothing.") //
        @Nullable String reviewsSince) {
    /** The status of a template that has had no run. */
    public static final ScheduleStatus NONE = new ScheduleStatus(null, null, null, null, null, null);

    public ScheduleStatus withLastRun(String dueAt, @Nullable String name) {
        return new ScheduleStatus(nextRunAt, dueAt, name, resumedAt, times, reviewsSince);
    }

    public ScheduleStatus withNextRunAt(@Nullable String time) {
        return new ScheduleStatus(time, lastRunAt, lastRun, resumedAt, times, reviewsSince);
    }

    public ScheduleStatus withResumedAt(@Nullable String time) {
        return new ScheduleStatus(nextRunAt, lastRunAt, lastRun, time, times, reviewsSince);
    }

    public ScheduleStatus withTimes(String inEffect) {
        return new ScheduleStatus(nextRunAt, lastRunAt, lastRun, resumedAt, inEffect, reviewsSince);
    }

    public ScheduleStatus withReviewsSince(@Nullable String time) {
        return new ScheduleStatus(nextRunAt, lastRunAt, lastRun, resumedAt, times, time);
    }
}
