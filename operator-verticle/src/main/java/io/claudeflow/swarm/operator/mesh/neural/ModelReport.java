package io.claudeflow.swarm.operator.mesh.neural;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.NeuralSpec;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.mesh.neural.NeuralReply.ModelState;
import io.claudeflow.swarm.mesh.neural.NeuralReply.ModelStatus;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the neural service says about the models that are wanted now.
 *
 * @param states by name; empty: it does not answer
 */
public record ModelReport(SwarmCluster cluster, List<DeclaredModel> declared, Map<String, ModelStatus> states) {
    /** In one message, whose length is limited. */
    private static final int MOST_PROBLEMS = 8;

    /** The cluster's ModelsReady, if it has a neural service. */
    public Optional<ConditionState> ofCluster() {
        return NeuralSpec.served(cluster.getSpec().neural())
                ? Optional.of(condition(ConditionCatalog.MODELS_READY, ModelDeclarations.shared(cluster)))
                : Optional.empty();
    }

    /** The NeuralReady of an agent that names models. */
    public ConditionState of(SwarmAgent agent) {
        return NeuralSpec.served(cluster.getSpec().neural())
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
                .limit(MOST_PROBLEMS)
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
