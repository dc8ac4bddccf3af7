package io.claudeflow.swarm.operator.mesh.agent;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.operator.shared.identity.AgentKind;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Maps a SwarmAgent to its declaration in the ledger. An agent's type, capabilities and labels come from here, not from the agent itself.
 */
final class AgentDeclarations {
    private static final int PRIORITY = 50;

    private AgentDeclarations() {}

    static AgentDeclaration of(SwarmAgent agent, String podUid) {
        var meta = agent.getMetadata();
        var spec = agent.getSpec();
        var most = spec.maxConcurrentTasks();
        var priority = spec.priority();
        var labels = new TreeMap<>(Objects.requireNonNullElse(meta.getLabels(), Map.<String, String>of()));
        if (spec.cognitivePattern() != null) {
            labels.put(Labels.COGNITIVE_PATTERN, spec.cognitivePattern().word());
        }
        return new AgentDeclaration(meta.getUid(), meta.getName(), podUid, spec.type(),
                priority == null ? PRIORITY : priority, spec.capabilities(), spec.specialization(),
                labels, most == null ? 1 : most,
                AgentKind.of(agent) == AgentKind.COUNTED, meta.getGeneration(), null);
    }
}
