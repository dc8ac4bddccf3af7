package io.claudeflow.swarm.operator.shared.spec;

import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.api.v1alpha1.pod.ResourcesSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Resource requests of pods for the two profiles: small enough for a laptop's node, or the production values in the user documentation.
 *
 * @param storage of the hive-mind's volume or an agent's workspace; null: no default
 */
public record ResourceRequests(String cpu, String memory, @Nullable String storage) {
    private static final ResourceRequests SMALL_OPERATOR = new ResourceRequests("100m", "192Mi", null);
    private static final ResourceRequests SMALL_HIVEMIND = new ResourceRequests("100m", "384Mi", "1Gi");
    private static final ResourceRequests SMALL_MEMORY = new ResourceRequests("50m", "64Mi", null);
    public static final ResourceRequests MEMORY_SUPERVISOR = new ResourceRequests("20m", "128Mi", null);
    public static final ResourceRequests AUTOSCALER = new ResourceRequests("50m", "128Mi", null);
    public static final ResourceRequests BACKUP = new ResourceRequests("20m", "128Mi", null);
    public static final ResourceRequests NEURAL = new ResourceRequests("50m", "256Mi", null);
    /** The default model takes 1.8 GB, and its context about 1 GB. */
    public static final ResourceRequests LLM = new ResourceRequests("250m", "3Gi", null);
    public static final ResourceRequests MEMORY_GATEWAY = new ResourceRequests("50m", "128Mi", null);
    private static final ResourceRequests SMALL_AGENT = new ResourceRequests("50m", "128Mi", null);

    private static final ResourceRequests OPERATOR = new ResourceRequests("500m", "512Mi", null);
    private static final ResourceRequests HIVEMIND = new ResourceRequests("1", "2Gi", "10Gi");
    private static final ResourceRequests MEMORY = new ResourceRequests("1", "2Gi", null);
    private static final ResourceRequests AGENT = new ResourceRequests("500m", "1Gi", null);
    private static final Map<String, ResourceRequests> AGENTS = Map.of(AgentTypeAllocation.COORDINATOR, AGENT, "coder",
            new ResourceRequests("2", "4Gi", "10Gi"), "analyst", new ResourceRequests("4", "8Gi", "20Gi"), "optimizer",
            new ResourceRequests("2", "4Gi", null));

    public static ResourceRequests operator(SwarmClusterSpec spec) {
        return production(spec) ? OPERATOR : SMALL_OPERATOR;
    }

    public static ResourceRequests hivemind(SwarmClusterSpec spec) {
        return production(spec) ? HIVEMIND : SMALL_HIVEMIND;
    }

    /** Requests of the memory backend. */
    public static ResourceRequests memory(SwarmClusterSpec spec) {
        return production(spec) ? MEMORY : SMALL_MEMORY;
    }

    public static ResourceRequests agent(SwarmClusterSpec spec, String type) {
        return production(spec) ? AGENTS.getOrDefault(type, AGENT) : SMALL_AGENT;
    }

    /** Requests, without limits. */
    public ResourceRequirements requirements() {
        return new ResourceRequirementsBuilder().addToRequests("cpu", new Quantity(cpu))
                .addToRequests("memory", new Quantity(memory))
                .build();
    }

    /** Requests with a limit of memory. The request is lowered to the limit, because Kubernetes refuses a higher one. */
    public ResourceRequirements within(Quantity limit) {
        var request = new Quantity(memory);
        return requirements().toBuilder()
                .addToRequests("memory", request.compareTo(limit) > 0 ? limit : request)
                .addToLimits("memory", limit)
                .build();
    }

    /** Requests in the form of a SwarmAgent's spec. */
    public ResourcesSpec spec() {
        return new ResourcesSpec(new Quantity(cpu), new Quantity(memory), null);
    }

    private static boolean production(SwarmClusterSpec spec) {
        return spec.resourceProfile() == SwarmClusterSpec.ResourceProfile.PRODUCTION;
    }
}
