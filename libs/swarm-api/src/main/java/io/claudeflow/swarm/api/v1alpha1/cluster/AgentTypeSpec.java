package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.claudeflow.swarm.api.v1alpha1.agent.SwarmAgentSpec;
import io.claudeflow.swarm.api.v1alpha1.pod.LlmSpec;
import io.claudeflow.swarm.api.v1alpha1.pod.ResourcesSpec;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Settings for the cluster's own agents of one type, where they differ from the template. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record AgentTypeSpec(
        @JsonPropertyDescription("Image. Default: the template's.") //
        @Size(max = 1024) @Nullable String image,
        @JsonPropertyDescription("Resource requests of each agent. Default: the template's.") //
        @Nullable ResourcesSpec resources,
        @JsonPropertyDescription("Security context of the pods. Default: the template's.") //
        @Nullable PodSecurityContext securityContext,
        @JsonPropertyDescription("Labels that a node must have. Default: the template's.") //
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Map<String, String> nodeSelector,
        @JsonPropertyDescription("Taints of nodes that the pods tolerate. Default: the template's.") //
        @JsonInclude(JsonInclude.Include.NON_NULL) @Size(max = 32) @Nullable List<Toleration> tolerations,
        @JsonPropertyDescription("Affinity of the pods, as in a Pod.") //
        @PreserveUnknownFields @SchemaFrom(type = Object.class) @Nullable Affinity affinity,
        @JsonPropertyDescription("Environment variables.") //
        @Size(max = 256) List<EnvVar> env,
        @JsonPropertyDescription("Language model for tasks with executor llm.") //
        @Nullable LlmSpec llm,
        @JsonPropertyDescription("Size of a workspace volume for each agent, for example 10Gi. Default: the"
                + " template's.") //
        @Nullable Quantity storage,
        @JsonPropertyDescription("Steps that each agent runs at once, 1 to 1000. Default: the template's.") //
        @Min(1) @Max(1000) @Nullable Integer maxConcurrentTasks,
        @JsonPropertyDescription("Capabilities of each agent, for the requiredCapabilities of tasks. They are added to the template's.") //
        @Size(max = 32) List<@Size(max = 253) String> capabilities,
        @JsonPropertyDescription("Subjects that each agent is best at, for the preferredSpecialization of tasks. They are added to the template's.") //
        @Size(max = 32) List<@Size(max = 253) String> specialization,
        @JsonPropertyDescription("How each agent thinks: convergent, divergent, lateral, systems or critical. Default: the template's.") //
        SwarmAgentSpec.@Nullable CognitivePattern cognitivePattern) {
    public AgentTypeSpec {
        nodeSelector = nodeSelector == null ? null : Absent.map(nodeSelector);
        tolerations = tolerations == null ? null : List.copyOf(tolerations);
        env = Absent.list(env);
        capabilities = Absent.list(capabilities);
        specialization = Absent.list(specialization);
    }

}
