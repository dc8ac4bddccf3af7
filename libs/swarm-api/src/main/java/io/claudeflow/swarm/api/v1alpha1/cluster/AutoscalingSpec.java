package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.claudeflow.swarm.api.v1alpha1.pod.ResourcesSpec;
import io.claudeflow.swarm.api.v1alpha1.pod.SecretRef;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import io.claudeflow.swarm.api.v1alpha1.schema.Patterns;
import io.claudeflow.swarm.api.v1alpha1.schema.PropertyValues;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBehavior;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The number of agents, in total and by type. */
@ValidationRule(value = "!has(self.minAgents) || !has(self.maxAgents) || self.minAgents <= self.maxAgents", //
        message = "minAgents must not be larger than maxAgents")
@SchemaCustomizer(value = PropertyValues.class, input = "{warm: {pattern: '^([0-9]{1,4}|([0-9]{1,2}|100)%)$', minimum: 0, maximum: 10000}}")
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record AutoscalingSpec(
        @JsonPropertyDescription("Whether the number of agents follows the load. Default true.") //
        @Nullable Boolean enabled,
        @JsonPropertyDescription("Minimum number of agents, 0 to 10000. Default 3.") //
        @Min(0) @Max(10_000) @Nullable Integer minAgents,
        @JsonPropertyDescription("Maximum number of agents, 1 to 10000. Default 10, or minAgents where that is more.") //
        @Min(1) @Max(10_000) @Nullable Integer maxAgents,
        @JsonPropertyDescription("Target share of busy agents, in percent, 1 to 100. Default 80, or none with prediction.") //
        @Min(1) @Max(100) @Nullable Integer targetUtilization,
        @JsonPropertyDescription("Percent of agents by type; the numbers sum to 100.") //
        @Size(max = 64) //
        // Old API servers take the result of map() to be unbounded, and refuse the cost of its sum. For a variable of all() they
        // assume the size of self, which is the right one here.
        @ValidationRule(value = "[self.map(t, self[t])].all(shares, shares.sum() == 100)", //
                message = "topologyRatios must be whole percentages that sum to 100") //
        //
        @ValidationRule(value = "self.all(t, t.size() <= 63 &&"
                + " t.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'))", //
                message = "topologyRatios must be keyed by agent types: lower-case letters, digits and hyphens, at"
                        + " most 63") //
        Map<String, @Min(0) @Max(100) Integer> topologyRatios,
        @JsonPropertyDescription("Metrics to scale on; the one that requires the most agents is used.") //
        @Size(max = 32) List<MetricSpec> metrics,
        @JsonPropertyDescription("Scaling in advance, based on a load forecast.") //
        @Nullable PredictionSpec prediction,
        @JsonPropertyDescription("How fast to scale, as in a HorizontalPodAutoscaler (autoscaling/v2).") //
        @Nullable HorizontalPodAutoscalerBehavior behavior,
        @JsonPropertyDescription("Prices and a cost limit for the agents.") //
        @Nullable CostSpec cost,
        @JsonPropertyDescription("Further agents that take steps of any type while no other is free: a number, or a share of maxAgents such as 20%.") //
        @Nullable IntOrString warm,
        @JsonPropertyDescription("What each warm agent requests; it then also acts as types that request another cpu or memory. Default: the same as its types.") //
        @Nullable ResourcesSpec warmResources,
        @JsonPropertyDescription("How long a size holds that was set by hand, for example 1h. Default 10m.") //
        @Size(max = Patterns.DURATION_LENGTH) @Pattern(Patterns.DURATION) @Nullable String manualHold,
        @JsonPropertyDescription("The Prometheus that answers the queries of metrics.") //
        @Size(max = 1024) @Pattern("^https?://[^?#@ ]+$") @Nullable String prometheusUrl,
        @JsonPropertyDescription("A Secret with the credentials for prometheusUrl: a bearer token under the key token, or username and password.") //
        @Nullable SecretRef secretRef) {
    /** The minimum number of agents if the spec has none. */
    public static final int DEFAULT_MIN_AGENTS = 3;
    /** The maximum number of agents if the spec has none. */
    public static final int DEFAULT_MAX_AGENTS = 10;

    public AutoscalingSpec {
        topologyRatios = Absent.map(topologyRatios);
        metrics = Absent.list(metrics);
    }

    /** Whether the number of agents follows the load; the default is true. */
    public boolean on() {
        return !Boolean.FALSE.equals(enabled);
    }

    /** {@code maxAgents}, or its default. */
    public int most() {
        return maxAgents != null ? maxAgents : Math.max(minAgents == null ? 0 : minAgents, DEFAULT_MAX_AGENTS);
    }

    /** {@code warm} as a number. */
    public int warmAgents() {
        var text = warm == null ? "0" : String.valueOf(warm.getValue());
        int number = Integer.parseInt(text.replace("%", ""));
        return text.endsWith("%") ? (most() * number + 99) / 100 : number;
    }

    /** Whether that section of a spec asks for an autoscaler. */
    public static boolean served(@Nullable AutoscalingSpec spec) {
        return spec != null && spec.on();
    }
}
