package io.claudeflow.swarm.operator.mesh.neural;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the models of a SwarmCluster and its agents. A name belongs to the first that gives it: the cluster, then the oldest agent. */
public final class ModelDeclarations {
    private ModelDeclarations() {}

    /**
     * A service that only recognises text gets only the models for that.
     *
     * @param agents of the namespace
     */
    public static List<DeclaredModel> of(SwarmCluster cluster, List<SwarmAgent> agents) {
        var models = new LinkedHashMap<String, DeclaredModel>();
        shared(cluster).forEach(model -> models.putIfAbsent(model.name(), model));
        agents.stream()
                .filter(agent -> !agent.getSpec().neuralModels().isEmpty() && agent.getStatus() != null
                        && cluster.getMetadata().getUid().equals(agent.getStatus().clusterUid()))
                .sorted(Comparator.comparing((SwarmAgent agent) -> agent.getMetadata().getCreationTimestamp())
                        .thenComparing(agent -> agent.getMetadata().getName()))
                .flatMap(agent -> own(agent).stream())
                .filter(model -> !model.path().isEmpty() && DeclaredModel.NAME.matcher(model.name()).matches())
                .forEach(model -> models.merge(model.name(), model, ModelDeclarations::joined));
        return models.values()
                .stream()
                .filter(model -> cluster.getSpec().servesNeural()
                        || DeclaredModel.RECOGNITION_TYPES.contains(model.type()))
                .toList();
    }

    static List<DeclaredModel> shared(SwarmCluster cluster) {
        var neural = cluster.getSpec().neural();
        return neural == null
                ? List.of()
                : neural.models()
                        .stream()
                        .map(model -> new DeclaredModel(model.name(), text(model.type()), text(model.path()),
                                text(model.sha256()), Objects.requireNonNullElse(model.maxBatch(), 0), Set.of()))
                        .toList();
    }

    /** Those without a path refer to the cluster's models. The schema does not check them, so even the name may be missing. */
    static List<DeclaredModel> own(SwarmAgent agent) {
        return agent.getSpec()
                .neuralModels()
                .stream()
                .map(model -> new DeclaredModel(text(model.name()), text(model.type()), text(model.path()), "", 0,
                        Set.of(agent.getMetadata().getName())))
                .toList();
    }

    /** Agents that give the same model share it. */
    private static DeclaredModel joined(DeclaredModel first, DeclaredModel second) {
        if (first.agents().isEmpty() || !same(first, second)) {
            return first;
        }
        var agents = new HashSet<>(first.agents());
        agents.addAll(second.agents());
        return new DeclaredModel(first.name(), first.type(), first.path(), "", 0, agents);
    }

    static boolean same(DeclaredModel one, DeclaredModel other) {
        return one.path().equals(other.path()) && one.type().equals(other.type());
    }

    private static String text(@Nullable String given) {
        return Objects.requireNonNullElse(given, "");
    }
}
