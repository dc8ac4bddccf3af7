package io.claudeflow.swarm.operator.mesh.neural;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.mesh.neural.NeuralReply.ModelState;
import io.claudeflow.swarm.mesh.neural.NeuralReply.ModelStatus;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the neural service says about the models that are wanted now.
 *
 * @param states by name; empty: it does not answer
 * @param providers what the model gateway says about the language models; null: nothing yet
 */
public record ModelReport(SwarmCluster cluster, List<DeclaredModel> declared, Map<String, ModelStatus> states,
        @Nullable ModelStatus providers) {
    /** In one message, whose length is limited. */
    private static final int MAX_PROBLEMS = 8;

    /** The cluster's ModelsReady, if it has a neural service. */
    public Optional<ConditionState> ofCluster() {
        return cluster.getSpec().servesNeural()
                ? Optional.of(condition(ConditionCatalog.MODELS_READY, ModelDeclarations.shared(cluster)))
                : Optional.empty();
    }

    /** The cluster's ProvidersReady, if it has language models and the gateway has reported. */
    public Optional<ConditionState> ofProviders() {
        var type = ConditionCatalog.PROVIDERS_READY;
        return Optional.ofNullable(providers)
                .filter(_ -> cluster.getSpec().usesLlm())
                .map(status -> switch (status.state()) {
                    case READY, ON_DEMAND ->
                        ConditionState.yes(type, ConditionCatalog.SERVING, "Agents can call their language models.");
                    case LOADING -> ConditionState.no(type, ConditionCatalog.LOADING, status.problem() + ".");
                    case FAILED -> ConditionState.no(type,
                            status.budgetSpent() ? ConditionCatalog.BUDGET_SPENT : ConditionCatalog.INVALID,
                            status.problem());
                });
    }

    /** The NeuralReady of an agent that names models. */
    public ConditionState of(SwarmAgent agent) {
        return cluster.getSpec().servesNeural()
                ? condition(ConditionCatalog.NEURAL_READY, ModelDeclarations.own(agent))
                : ConditionState.no(ConditionCatalog.NEURAL_READY, ConditionCatalog.NO_NEURAL_SERVICE,
                        "spec.neuralModels: SwarmCluster " + cluster.getMetadata().getName()
                                + " serves no models; give it spec.neural.");
    }

    private ConditionState condition(String type, List<DeclaredModel> wanted) {
        if (states.isEmpty()) {
            return ConditionState.no(type, ConditionCatalog.LOADING, "The neural service has not answered yet.");
        }
        var problems = wanted.stream()
                .map(model -> status(model).problem())
                .filter(problem -> !problem.isEmpty())
                .limit(MAX_PROBLEMS)
                .toList();
        if (!problems.isEmpty()) {
            return ConditionState.no(type, ConditionCatalog.MODEL_FAILED, String.join("; ", problems));
        }
        var loading = wanted.stream()
                .filter(model -> status(model).state() == ModelState.LOADING)
                .map(DeclaredModel::name)
                .toList();
        return loading.isEmpty()
                ? ConditionState.yes(type, ConditionCatalog.SERVING, "All models serve.")
                : ConditionState.no(type, ConditionCatalog.LOADING, "Loading " + String.join(", ", loading) + ".");
    }

    private ModelStatus status(DeclaredModel wanted) {
        if (!DeclaredModel.NAME.matcher(wanted.name()).matches()) {
            return failed("a model's name has to be 1 to 63 lower-case letters, digits and hyphens");
        }
        var holder = declared.stream().filter(model -> model.name().equals(wanted.name())).findFirst();
        boolean reference = wanted.path().isEmpty();
        if (holder.filter(model -> reference ? !model.agents().isEmpty() : !ModelDeclarations.same(model, wanted))
                .isPresent()) {
            return failed("model " + wanted.name() + " is another one, of "
                    + (holder.get().agents().isEmpty()
                            ? "the SwarmCluster"
                            : "agent " + Collections.min(holder.get().agents()))
                    + "; choose another name");
        }
        return states.getOrDefault(wanted.name(), reference
                ? failed("there is no model " + wanted.name()
                        + "; add it to the SwarmCluster's spec.neural.models, or give it a path")
                : new ModelStatus(ModelState.LOADING, ""));
    }

    private static ModelStatus failed(String problem) {
        return new ModelStatus(ModelState.FAILED, problem);
    }
}
