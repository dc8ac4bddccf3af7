package io.claudeflow.swarm.operator.shared.spec;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.agent.SwarmAgentSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.AgentTemplateSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.AgentTypeSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.AutoscalingSpec;
import io.claudeflow.swarm.api.v1alpha1.pod.ResourcesSpec;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.hivemind.WarmLabels;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The specs of a SwarmCluster's agents, from its agent template and the overrides for their type. */
public final class AgentSpecs {
    private AgentSpecs() {}

    public static SwarmAgentSpec of(SwarmCluster cluster, String type) {
        return spec(cluster, type, type);
    }

    /** @param like the type whose settings it gets */
    private static SwarmAgentSpec spec(SwarmCluster cluster, String type, String like) {
        var builder = SwarmAgentSpec.builder(type).clusterRef(cluster.getMetadata().getName());
        var standard = ResourceRequests.agent(cluster.getSpec(), like)
                .replacedBy(PodSettings.of(cluster, Labels.AGENT).requests());
        var template = cluster.getSpec().agentTemplate();
        if (template == null) {
            return builder.resources(standard.spec()).storage(quantity(standard.storage())).build();
        }
        var own = template.types().get(like);
        return own == null
                ? from(builder, template, standard).build()
                : over(from(builder, template, standard), own,
                        template, standard).build();
    }

    private static SwarmAgentSpec.Builder from(SwarmAgentSpec.Builder builder, AgentTemplateSpec template,
            ResourceRequests standard) {
        return builder.image(template.image())
                .resources(filled(template.resources(), standard.spec()))
                .environment(template.env())
                .nodeSelector(template.nodeSelector())
                .tolerations(template.tolerations())
                .affinity(template.affinity())
                .securityContext(template.securityContext())
                .llm(template.llm())
                .capabilities(template.capabilities())
                .specialization(template.specialization())
                .cognitivePattern(template.cognitivePattern())
                .maxConcurrentTasks(template.maxConcurrentTasks())
                .storage(template.storage() == null ? quantity(standard.storage()) : template.storage());
    }

    private static SwarmAgentSpec.Builder over(SwarmAgentSpec.Builder builder, AgentTypeSpec own,
            AgentTemplateSpec template, ResourceRequests standard) {
        if (own.image() != null) {
            builder.image(own.image());
        }
        if (own.affinity() != null) {
            builder.affinity(own.affinity());
        }
        if (own.securityContext() != null) {
            builder.securityContext(own.securityContext());
        }
        if (own.llm() != null) {
            builder.llm(own.llm());
        }
        if (own.maxConcurrentTasks() != null) {
            builder.maxConcurrentTasks(own.maxConcurrentTasks());
        }
        if (own.storage() != null) {
            builder.storage(own.storage());
        }
        if (own.nodeSelector() != null) {
            builder.nodeSelector(own.nodeSelector());
        }
        if (own.tolerations() != null) {
            builder.tolerations(own.tolerations());
        }
        if (own.cognitivePattern() != null) {
            builder.cognitivePattern(own.cognitivePattern());
        }
        return builder.environment(merged(template.env(), own.env()))
                .capabilities(union(template.capabilities(), own.capabilities()))
                .specialization(union(template.specialization(), own.specialization()))
                .resources(filled(own.resources(), filled(template.resources(), standard.spec())));
    }

    private static List<String> union(List<String> base, List<String> own) {
        return Stream.concat(base.stream(), own.stream()).distinct().toList();
    }

    /** Merges field by field: {@code own} wins, {@code base} fills the gaps. */
    private static ResourcesSpec filled(@Nullable ResourcesSpec own, ResourcesSpec base) {
        return own == null
                ? base
                : new ResourcesSpec(own.cpu() == null ? base.cpu() : own.cpu(),
                        own.memory() == null ? base.memory() : own.memory(),
                        own.gpu() == null ? base.gpu() : own.gpu());
    }

    private static List<EnvVar> merged(List<EnvVar> base, List<EnvVar> own) {
        Map<String, EnvVar> merged = new LinkedHashMap<>();
        base.forEach(variable -> merged.put(variable.getName(), variable));
        own.forEach(variable -> merged.put(variable.getName(), variable));
        return List.copyOf(merged.values());
    }

    private static @Nullable Quantity quantity(@Nullable String text) {
        return text == null ? null : new Quantity(text);
    }

    /** Whether a warm agent's pod is like that of the type, but for the processor time and memory that {@code warmResources} requests. */
    static boolean warmIsLike(SwarmCluster cluster, String type) {
        var asked = warmResources(cluster);
        return requesting(spec(cluster, WarmLabels.TYPE, type), new ResourcesSpec(asked.cpu(), asked.memory(), null))
                .equals(warm(cluster));
    }

    public static SwarmAgentSpec warm(SwarmCluster cluster) {
        return requesting(spec(cluster, WarmLabels.TYPE, WarmLabels.TYPE), warmResources(cluster));
    }

    private static ResourcesSpec warmResources(SwarmCluster cluster) {
        return Optional.ofNullable(cluster.getSpec().autoscaling())
                .map(AutoscalingSpec::warmResources)
                .orElse(new ResourcesSpec(null, null, null));
    }

    private static SwarmAgentSpec requesting(SwarmAgentSpec spec, ResourcesSpec resources) {
        return spec.toBuilder().resources(filled(resources, Objects.requireNonNull(spec.resources()))).build();
    }
}
