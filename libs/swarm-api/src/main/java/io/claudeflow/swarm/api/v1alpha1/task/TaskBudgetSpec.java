package io.claudeflow.swarm.api.v1alpha1.task;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import org.jspecify.annotations.Nullable;

/** The limits of a task's calls of language models. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record TaskBudgetSpec(
        @JsonPropertyDescription("Input and output tokens of the task and of the tasks that it submits. Default for a prompt without cost: 1,000,000 for each candidate or subtask, or more for many items.") //
        @Min(0) @Nullable Long tokens,
        @JsonPropertyDescription("Answers of the model in each conversation of executor llm. Default 40, and 200 with a shell and inputs.") //
        @Min(1) @Max(1_000) @Nullable Integer turns,
        @JsonPropertyDescription("What the calls of the task and of the tasks that it submits may cost, in US dollars, or in the currency of llm.prices that name none. A model without a price is then refused. Default: no limit.") //
        @Min(0) @Max(1_000_000) @Nullable Double cost) {}
