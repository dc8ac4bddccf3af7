package io.claudeflow.swarm.spec;

import io.claudeflow.swarm.api.v1alpha1.cluster.NeuralSpec;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The models for text recognition that a SwarmCluster declares. */
public final class RecognitionModels {
    private RecognitionModels() {}

    /** Recognised texts are kept under this digest, so that other models read the pictures again. Empty: the built-in models are used. */
    public static Optional<String> digest(@Nullable NeuralSpec neural) {
        if (neural == null) {
            return Optional.empty();
        }
        return neural.models()
                .stream()
                .filter(model -> model.type() != null && DeclaredModel.RECOGNITION_TYPES.contains(model.type()))
                .map(model -> model.name() + " " + model.path() + " " + model.sha256() + "\n")
                .reduce(String::concat)
                .map(Sha256::hex);
    }
}
