package io.claudeflow.swarm.api.v1alpha1.task;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import io.claudeflow.swarm.api.v1alpha1.schema.Patterns;
import io.claudeflow.swarm.api.v1alpha1.schema.PropertyValues;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One step of a task. */
@ValidationRule(value = "!has(self.dependsOn) || !(self.name in self.dependsOn)", //
        message = "dependsOn must not name the subtask itself")
@ValidationRule(value = "!has(self.itemsFrom) || (!has(self.items) && self.itemsFrom != self.name)", //
        message = "itemsFrom has to name another subtask, and does not go with items")
@SchemaCustomizer(value = PropertyValues.class, input = "{items: {items: {x-kubernetes-int-or-string: true, maxLength: 253}}}")
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record SubtaskSpec(
        @JsonPropertyDescription("Name of the step.") //
        @Required @Size(min = 1, max = Patterns.NAME_LENGTH) @Pattern(Patterns.NAME) String name,
        @JsonPropertyDescription("The script or the prompt.") //
        @Required @Size(min = 1, max = Patterns.SCRIPT_LENGTH) String task,
        @JsonPropertyDescription("Steps that must be complete first; at most 16.") //
        @Size(max = 16) List<@Size(max = Patterns.NAME_LENGTH) String> dependsOn,
        @JsonPropertyDescription("Type that an agent must have. Default: the task's.") //
        @Size(min = 1, max = Patterns.NAME_LENGTH) @Nullable String agentType,
        @JsonPropertyDescription("How this step is done. Default: by one agent. consensus is not planned for a subtask, and such a"
                + " task fails at once.") //
        @Nullable Strategy strategy,
        @JsonPropertyDescription("CEL expression over steps (by name: phase, result, results) and parameters, for"
                + " example steps.build.result == 'ok'; the step is skipped when it is"
                + " false. Default: always.") //
        @Size(min = 1, max = 4096) @Nullable String when,
        @JsonPropertyDescription("The step is done once for each of these, in the variable ITEM; not at all when there"
                + " are none. All steps of a task together have at most 10,000 runs and 1 MiB of items.") //
        @JsonInclude(JsonInclude.Include.NON_NULL) @Size(max = 10_000) @Nullable List<@Size(max = 253) String> items,
        @JsonPropertyDescription("Most of its items at once. Default: no limit.") //
        @Min(1) @Max(10_000) @Nullable Integer parallelism,
        @JsonPropertyDescription("Whether the task goes on when it fails. Default false.") //
        @Nullable Boolean optional,
        @JsonPropertyDescription("How it is executed: shell or llm. Default: the task's executor.") //
        SwarmTaskSpec.@Nullable Executor executor,
        @JsonPropertyDescription("JSON Schema that the model's answer has to fit. Default: any text.") //
        @PreserveUnknownFields @SchemaFrom(type = Object.class) @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Map<String, Object> answer,
        @JsonPropertyDescription("Name of the subtask whose result lists the items, as a JSON array or one on each line. The step depends on it.") //
        @Size(min = 1, max = Patterns.NAME_LENGTH) @Nullable String itemsFrom) {
    public SubtaskSpec {
        dependsOn = Absent.list(dependsOn);
        items = items == null ? null : List.copyOf(items);
    }
}
