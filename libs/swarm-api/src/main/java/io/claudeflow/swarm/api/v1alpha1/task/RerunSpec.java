package io.claudeflow.swarm.api.v1alpha1.task;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A request to run a task again that has ended. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RerunSpec(
        @JsonPropertyDescription("Raise it above status.rerun to run the task again. Before the task has ended that has no effect.") //
        @Required @Min(1) @Max(Integer.MAX_VALUE) Integer number,
        @JsonPropertyDescription("Whether the steps that have completed run again too. Default false.") //
        @Nullable Boolean all,
        @JsonPropertyDescription("They are added to the task's parameters, and replace those of the same names.") //
        @Size(max = 256) Map<String, String> parameters,
        @JsonPropertyDescription("Name of a suspended copy of this task, whose corrected scripts and prompts are taken for the steps that have not completed.") //
        @Size(min = 1, max = 253) @Nullable String from,
        @JsonPropertyDescription("How often the candidates may repair their patches in this rerun. Default: 0 if stored patches are checked again, else consensus.repairs.") //
        @Min(0) @Max(10) @Nullable Integer repairs,

        @JsonPropertyDescription("Items, subtasks or SUBTASK/ITEM that run again even if they have completed or have a result that is kept for reuse. So do the steps that depend on them.") //
        @Size(max = 10_000) List<String> items) {
    public RerunSpec {
        parameters = Absent.map(parameters);
        items = Absent.list(items);
    }
}
