package io.claudeflow.swarm.api.v1alpha1.task;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** What the items of a task stand for. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EachSpec(
        @JsonPropertyDescription("The inputs that are items, as in the option --each. All other inputs are shared between the items.") //
        @Size(min = 1, max = 512) @Nullable String pattern,
        @JsonPropertyDescription("Whether an item gets only its own file and the shared inputs, which is much faster. Default false, and with reuse true.") //
        @Nullable Boolean isolate,
        @JsonPropertyDescription("An upload with the data of items. An item gets the entry items/ITEM as its text, or the entry files/ITEM/PATH as its file.") //
        @Pattern(InputSpec.UPLOAD) @Nullable String data,
        @JsonPropertyDescription("Whether a script also gets its item on standard input. Default false, and with data true.") //
        @Nullable Boolean stdin) {}
