package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonValue;
import io.claudeflow.swarm.api.v1alpha1.consensus.ConsensusSpec;
import io.claudeflow.swarm.api.v1alpha1.pod.LanguageModelSpec;
import io.claudeflow.swarm.api.v1alpha1.pod.PersistentVolumeSpec;
import io.claudeflow.swarm.api.v1alpha1.pod.PodsSpec;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import io.claudeflow.swarm.api.v1alpha1.schema.EnumWords;
import io.claudeflow.swarm.api.v1alpha1.schema.Patterns;
import io.claudeflow.swarm.api.v1alpha1.task.Strategy;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.model.annotation.SpecReplicas;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The desired state of a swarm. An absent section is disabled; a present one is enabled, unless it has {@code enabled: false}. */
@ValidationRule(value = "!has(self.consensusThreshold) || !has(self.consensus) ||"
        + " !has(self.consensus.threshold) || self.consensusThreshold == self.consensus.threshold", //
        message = "consensusThreshold and consensus.threshold mean the same; set one of them, or both to the"
                + " same share")
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record SwarmClusterSpec(
        @JsonPropertyDescription("Who may talk to whom: mesh (all to all), hierarchical (a tree under"
                + " coordinators), ring (an ordered pipeline) or star (one hub).") //
        @Required Topology topology,
        @JsonPropertyDescription("Who decides: the queen alone (centralized) or all voters (distributed). Default distributed.") //
        @Default("distributed") @Nullable QueenMode queenMode,
        @JsonPropertyDescription("How the parts of one task are done, where the task does not say: parallel,"
                + " sequential, adaptive, or consensus (several agents do it and vote).") //
        @Default("parallel") @Nullable Strategy strategy,
        @JsonPropertyDescription("Share of the votes needed for a decision, above 0 and at most 1. Default: more than half.") //
        @Min(value = 0, inclusive = false) @Max(1) @Nullable BigDecimal consensusThreshold,
        @JsonPropertyDescription("Voting rules; a task may override each field.") //
        @Nullable ConsensusSpec consensus,
        @JsonPropertyDescription("Desired number of agents. Default: autoscaling.minAgents, else the topology's"
                + " default; the autoscaler sets it when enabled.") //
        @SpecReplicas @Min(0) @Max(10_000) @Nullable Integer replicas,
        @JsonPropertyDescription("Order of agent types in a ring. Default: as in the topology's default set of agents.") //
        @Size(max = 64) List<@Size(max = Patterns.NAME_LENGTH) @Pattern(Patterns.NAME) String> ringOrder,
        @JsonPropertyDescription("How long a deletion waits for running work, for example 30s. Default 30s.") //
        @Size(max = Patterns.DURATION_LENGTH) @Pattern(Patterns.DURATION) @Nullable String drainTimeout,
        @JsonPropertyDescription("Requests of the swarm's own pods: small (a laptop) or production. Default small.") //
        @Nullable ResourceProfile resourceProfile,
        @JsonPropertyDescription("The Raft group that keeps tasks, agents, decisions and knowledge.") //
        @Nullable HiveMindSpec hiveMind,
        @JsonPropertyDescription("Automatic scaling of the number of agents, and the mix of their types.") //
        @Nullable AutoscalingSpec autoscaling,
        @JsonPropertyDescription("The memory that all agents share.") //
        @Nullable MemorySpec memory,
        @JsonPropertyDescription("Inference and training of models.") //
        @Nullable NeuralSpec neural,
        @JsonPropertyDescription("Metrics, dashboards, alerts and traces.") //
        @Nullable MonitoringSpec monitoring,
        @JsonPropertyDescription("Who may reach the swarm, and whom its agents may reach.") //
        @Nullable NetworkSpec network,
        @JsonPropertyDescription("Pod settings for the agents that the cluster creates.") //
        @Nullable AgentTemplateSpec agentTemplate,
        @JsonPropertyDescription("Defaults for tasks that run as Jobs.") //
        @Nullable ExecutorSpec executor,
        @JsonPropertyDescription("Volumes mounted into every agent and Job; kept when the cluster is deleted.") //
        @Size(max = 16) List<PersistentVolumeSpec> persistentVolumes,
        @JsonPropertyDescription("MCP servers whose tools tasks may use.") //
        @Size(max = 32) List<ToolServerSpec> tools,
        @JsonPropertyDescription("Limits on all language model calls of the swarm.") //
        @Nullable BudgetSpec budget,
        @JsonPropertyDescription("Where the files that tasks produce are kept. Default: in a folder on a local swarm; elsewhere in the shared memory, up to 64 MiB for each task.") //
        @Nullable ArtifactsSpec artifacts,
        @JsonPropertyDescription("Settings for all pods of the swarm: its services, agents and Jobs.") //
        @Nullable PodsSpec pods,
        @JsonPropertyDescription("The same settings for the pods of one component, by their label component. They override spec.pods.") //
        @Size(max = 11) //
        @ValidationRule(value = "self.all(name, name in ['hivemind', 'operator', 'memory', 'memory-gateway', 'neural', 'llm',"
                + " 'model-gateway', 'autoscaler', 'backup', 'agent', 'job'])", //
                message = "the components are hivemind, operator, memory, memory-gateway, neural, llm, model-gateway, autoscaler, backup, agent and job") //
        Map<String, PodsSpec> componentPods,
        @JsonPropertyDescription("The service through which agents call language models. A swarm has it if it has a language model.") //
        @Nullable ModelGatewaySpec modelGateway,
        @JsonPropertyDescription("The service that serves the HTTP API of the shared memory. A swarm has it if it has a memory.") //
        @Nullable MemoryGatewaySpec memoryGateway,
        @JsonPropertyDescription("Gives scripts a token for the Kubernetes API. A Role that reads Secrets then lets them read the keys of providers. Default: no token.") //
        @Nullable KubernetesAccessSpec kubernetesAccess,
        @JsonPropertyDescription("Whether steps that ask for a sandbox get one in their pod, which hides its tokens and other steps. The nodes need Linux 5.19 with Landlock. Default true. With false, those steps run without one. A local swarm always has a sandbox.") //
        @Nullable Boolean sandbox,
        @JsonPropertyDescription("Language models that tasks may select by their names. Adding one restarts no agent.") //
        @Size(max = 32) List<LanguageModelSpec> languageModels,
        @JsonPropertyDescription("Names from languageModels, the cheapest first, for the jobs and the tasks with consensus.inTurn that name none. Default: they use agentTemplate.llm.") //
        @Size(max = Patterns.TASK_MODELS) List<@Size(min = 1, max = Patterns.MODEL_NAME_LENGTH) String> defaultLanguageModels) {

    public SwarmClusterSpec {
        languageModels = Absent.list(languageModels);
        defaultLanguageModels = Absent.list(defaultLanguageModels);
        ringOrder = Absent.list(ringOrder);
        tools = Absent.list(tools);
        componentPods = Absent.map(componentPods);
        persistentVolumes = Absent.list(persistentVolumes);
    }

    /** The shared memory; null: there is none. An explicit {@code hiveMind.enabled: true} brings a persistent Redis, for findings. */
    public @Nullable MemorySpec memoryOrDefault() {
        return memory == null && hiveMind != null && Boolean.TRUE.equals(hiveMind.enabled())
                ? new MemorySpec(MemorySpec.Backend.REDIS, null, null, true, null, null, null, null, null, null, null,
                        null)
                : memory;
    }

    /** Whether the pods of agents have a token for the Kubernetes API. */
    public boolean agentsUseKubernetes() {
        return kubernetesAccess != null && Boolean.TRUE.equals(kubernetesAccess.agents());
    }

    /** The same for the pods of Jobs. */
    public boolean jobsUseKubernetes() {
        return kubernetesAccess != null && Boolean.TRUE.equals(kubernetesAccess.jobs());
    }

    /** Whether the swarm lists a language model, or the template or one of its types names one. */
    public boolean usesLlm() {
        return !languageModels.isEmpty() || agentTemplate != null && (agentTemplate.llm() != null
                || agentTemplate.types().values().stream().anyMatch(type -> type.llm() != null));
    }

    /** Whether the swarm serves neural models. A language model brings them, unless they are turned off. */
    public boolean servesNeural() {
        return neural == null ? usesLlm() : neural.on();
    }

    /** Whether the swarm has a neural service, which may do nothing but recognise text. */
    public boolean runsNeural() {
        return servesNeural() || neural != null && Boolean.TRUE.equals(neural.textRecognition());
    }

    /** The size of the resource requests of the swarm's own pods. */
    public enum ResourceProfile {
        SMALL,
        PRODUCTION;

        @JsonValue
        public String word() {
            return EnumWords.lower(this);
        }
    }
}
