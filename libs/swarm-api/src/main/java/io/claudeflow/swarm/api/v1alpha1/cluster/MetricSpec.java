package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonValue;
import io.claudeflow.swarm.api.v1alpha1.schema.EnumWords;
import io.claudeflow.swarm.api.v1alpha1.schema.Patterns;
import io.claudeflow.swarm.api.v1alpha1.schema.PropertyValues;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.IntOrString;
import org.jspecify.annotations.Nullable;

/** A metric that the autoscaler follows. */
@ValidationRule(value = "self.type != 'custom' || has(self.name)", //
        message = "a metric of type custom needs a name, for example task_queue_depth")
@SchemaCustomizer(value = PropertyValues.class, input = "{target: {pattern: '" + Patterns.TARGET + "'}}")
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MetricSpec(
        @JsonPropertyDescription("Where the value comes from: cpu, memory, or custom (a metric by name).") //
        @Required Type type,
        @JsonPropertyDescription("Name of a custom metric, for example task_queue_depth.") //
        @Size(max = 253) @Nullable String name,
        @JsonPropertyDescription("Target value: a number, percent for cpu and memory, a quantity, or a duration"
                + " such as 30s.") //
        @Required IntOrString target,
        @JsonPropertyDescription("PromQL with one result, for a custom metric that is read from prometheusUrl.") //
        @Size(min = 1, max = 2048) @Nullable String query) {
    /** The source of the values. */
    public enum Type {
        CPU,
        MEMORY,
        CUSTOM;

        @JsonValue
        public String word() {
            return EnumWords.lower(this);
        }
    }
}
