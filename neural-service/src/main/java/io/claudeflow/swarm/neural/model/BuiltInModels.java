package io.claudeflow.swarm.neural.model;

import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.mesh.neural.RecognitionApi;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The models that every swarm has, unless it declares others under their names. */
public final class BuiltInModels {
    /** Estimates for the scheduler what the swarm's own steps take, and learns from them. */
    public static final String TASK_COSTS = "task-costs";
    private static final List<DeclaredModel> FIXED = List.of(
            DeclaredModel.of("pattern-recognition-v1", "pattern-recognition", "bundled://pattern-v1"),
            DeclaredModel.of("prediction-v1", "prediction", "bundled://task-predictor-v2"),
            DeclaredModel.of("optimization-v1", "optimization", "bundled://resource-opt-v1"),
            DeclaredModel.of(DeclaredModel.SWARM_LOAD, "prediction", "bundled://task-predictor-v2"),
            DeclaredModel.of(TASK_COSTS, "optimization", "bundled://resource-opt-v1"),
            new DeclaredModel("all-minilm-l6-v2", "embedding", "hf://Xenova/all-MiniLM-L6-v2/onnx/model.onnx",
                    "759c3cd2b7fe7e93933ad23c4c9181b7396442a2ed746ec7c1d46192c469c46e", 0, Set.of()));

    private final List<DeclaredModel> all;

    /** @param recognitionFolder has the models of text recognition, in folders with the names of their repositories; empty: they come from the hub */
    public BuiltInModels(String recognitionFolder) {
        var detection = paddle(RecognitionApi.DETECTION_MODEL, ModelType.TEXT_DETECTION, recognitionFolder,
                "PP-OCRv6_small_det_onnx", "28fe5895c24fd108c19eb3e8479f4ab385fbfc62",
                "d73e0058b7a8086bbd57f3d10b8bcd4ff95363f67e06e2762b5e814fe9c9410e");
        var recognition = paddle(RecognitionApi.RECOGNITION_MODEL, ModelType.TEXT_RECOGNITION, recognitionFolder,
                "PP-OCRv6_small_rec_onnx", "b8f84f0b80c529de40b4fbb3544b84fa7233a513",
                "5435fd747c9e0efe15a96d0b378d5bd157e9492ed8fd80edf08f30d02fa24634");
        all = Stream.concat(FIXED.stream(), Stream.of(detection, recognition)).toList();
    }

    /** The checksum applies only to the hub's file, because a user's folder may have another export of the model. */
    private static DeclaredModel paddle(String name, ModelType type, String folder, String repository, String revision,
            String sha256) {
        return folder.isEmpty()
                ? new DeclaredModel(name, type.word(),
                        "hf://PaddlePaddle/" + repository + "@" + revision + "/inference.onnx", sha256, 0, Set.of())
                : DeclaredModel.of(name, type.word(), folder.replaceFirst("/*$", "/") + repository + "/inference.onnx");
    }

    List<DeclaredModel> all() {
        return all;
    }

    Optional<DeclaredModel> named(String name) {
        return all.stream().filter(model -> model.name().equals(name)).findFirst();
    }
}
