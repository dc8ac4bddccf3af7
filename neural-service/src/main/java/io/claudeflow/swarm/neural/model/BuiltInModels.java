package io.claudeflow.swarm.neural.model;

import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The models that every swarm has, unless it declares others under their names. */
public final class BuiltInModels {
    /** Estimates for the scheduler what the swarm's own steps take, and learns from them. */
    public static final String TASK_COSTS = "task-costs";
    static final List<DeclaredModel> ALL = List.of(
            DeclaredModel.of("pattern-recognition-v1", "pattern-recognition", "bundled://pattern-v1"),
            DeclaredModel.of("prediction-v1", "prediction", "bundled://task-predictor-v2"),
            DeclaredModel.of("optimization-v1", "optimization", "bundled://resource-opt-v1"),
            DeclaredModel.of(DeclaredModel.SWARM_LOAD, "prediction", "bundled://task-predictor-v2"),
            DeclaredModel.of(TASK_COSTS, "optimization", "bundled://resource-opt-v1"),
            new DeclaredModel("all-minilm-l6-v2", "embedding", "hf://Xenova/all-MiniLM-L6-v2/onnx/model.onnx",
                    "759c3cd2b7fe7e93933ad23c4c9181b7396442a2ed746ec7c1d46192c469c46e", 0, Set.of()));

    private BuiltInModels() {}

    static Optional<DeclaredModel> named(String name) {
        return ALL.stream().filter(model -> model.name().equals(name)).findFirst();
    }
}
