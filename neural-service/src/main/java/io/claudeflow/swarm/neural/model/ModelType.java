package io.claudeflow.swarm.neural.model;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.neural.DataType;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** What a model is for, and the signature that it needs for that. */
public enum ModelType {
    PATTERN_RECOGNITION,
    PREDICTION,
    OPTIMIZATION,
    EMBEDDING,
    /** Served by the Open Inference Protocol only. */
    OTHER;

    /** The most values that a model of series may take or give. */
    public static final int WIDEST = 1_024;
    /** The number of features that describe a task at an agent. */
    public static final int COST_FEATURES = 256;
    private static final Set<String> BERT_INPUTS = Set.of("input_ids", "attention_mask", "token_type_ids");

    /** Specs may use any word. */
    public static ModelType of(String word) {
        return Stream.of(values()).filter(type -> type.word().equals(word)).findFirst().orElse(OTHER);
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Throws InvalidModel if a model with that signature cannot be of this type. */
    void check(Signature signature) {
        var in = signature.inputs();
        var out = signature.outputs();
        boolean rows = in.size() == 1 && out.size() == 1 && Stream.of(in.getFirst(), out.getFirst())
                .allMatch(spec -> spec.hasRows(DataType.FP32, 2) && spec.width() <= WIDEST);
        var needed = switch (this) {
            case PATTERN_RECOGNITION, PREDICTION ->
                rows ? "" : "FP32[-1, past values] to FP32[-1, next values], at most " + WIDEST + " each";
            case OPTIMIZATION -> rows && in.getFirst().width() == COST_FEATURES && out.getFirst().width() == 1
                    ? ""
                    : "FP32[-1, " + COST_FEATURES + "] to FP32[-1, 1]";
            case EMBEDDING -> !in.isEmpty()
                    && in.stream()
                            .allMatch(spec -> BERT_INPUTS.contains(spec.name()) && spec.datatype() == DataType.INT64)
                    && !out.isEmpty() && out.getFirst().hasRows(DataType.FP32, 3)
                            ? ""
                            : "the INT64 inputs of BERT to FP32[-1, -1, dimensions]";
            case OTHER -> "";
        };
        if (!needed.isEmpty()) {
            throw new SwarmException(NeuralCodes.INVALID_MODEL, "it maps " + in + " to " + out + ", but type " + word()
                    + " needs " + needed + "; without a type any signature is served");
        }
    }
}
