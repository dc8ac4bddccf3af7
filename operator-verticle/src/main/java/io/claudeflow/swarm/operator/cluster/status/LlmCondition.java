package io.claudeflow.swarm.operator.cluster.status;

import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.cluster.resources.ObservedResources;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.claudeflow.swarm.operator.shared.pod.PodProblem;
import io.claudeflow.swarm.spec.LanguageModels;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;

/** Computes LlmReady: from the spec and the pods as this operator sees them, then from what the gateway has told the mesh operator. */
final class LlmCondition {
    private static final String TYPE = ConditionCatalog.LLM_READY;

    private LlmCondition() {}

    static Optional<ConditionState> of(SwarmClusterSpec spec, ObservedResources observed, List<PodProblem> problems,
            List<Condition> current) {
        if (!spec.usesLlm()) {
            return Optional.empty();
        }
        var models = new LanguageModels(spec);
        return models.problemOfList()
                .or(() -> models.problem().map(problem -> "An llm in spec.agentTemplate cannot be used: " + problem))
                .map(problem -> ConditionState.no(TYPE, ConditionCatalog.INVALID, problem + "."))
                .or(() -> problems.stream()
                        .filter(problem -> problem.component().equals(Labels.LLM))
                        .findFirst()
                        .map(problem -> ConditionState.no(TYPE, ConditionCatalog.POD_FAILED, problem.sentence())))
                .or(() -> missingGateway(spec, observed, problems))
                .or(() -> Conditions.find(current, ConditionCatalog.PROVIDERS_READY)
                        .map(providers -> providers.getStatus().equals("True")
                                ? ConditionState.yes(TYPE, providers.getReason(), providers.getMessage())
                                : ConditionState.no(TYPE, providers.getReason(), providers.getMessage())))
                .or(() -> Optional.of(ConditionState.no(TYPE, ConditionCatalog.WAITING_FOR_MODEL_GATEWAY,
                        "The model gateway has not reported yet.")));
    }

    static Optional<ConditionState> missingGateway(SwarmClusterSpec spec, ObservedResources observed,
            List<PodProblem> problems) {
        return !spec.usesLlm() || observed.modelGatewayReady()
                ? Optional.empty()
                : Optional.of(ConditionState.no(TYPE, ConditionCatalog.WAITING_FOR_MODEL_GATEWAY,
                        PodProblem.explained("The model gateway has no ready pod (component=model-gateway).", problems,
                                Labels.MODEL_GATEWAY)));
    }
}
