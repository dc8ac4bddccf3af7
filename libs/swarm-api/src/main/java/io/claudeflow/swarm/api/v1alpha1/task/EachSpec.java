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
        @Nullable Boolean stdin,
        @JsonPropertyDescription("Whether a model gets HTML, RTF and mail files unchanged, instead of their text. Default false.") //
        @Nullable Boolean raw,
        @JsonPropertyDescription("Whether an item that is too long for one request loses its middle, with a warning, instead of being read in parts. Default false.") //
        @Nullable Boolean cut,
        @JsonPropertyDescription("Whether each value of a model's answer is looked up in the item's document or row. An item with a value that is not found gets a warning. Default false.") //
        @Nullable Boolean sources) {}
