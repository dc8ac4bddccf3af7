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
    /** Finds the lines of text in a picture. */
    TEXT_DETECTION,
    /** Reads the picture of one line. */
    TEXT_RECOGNITION,
    /** Served by the Open Inference Protocol only. */
    OTHER;

    /** The most values that a model of series may take or give. */
    public static final int WIDEST = 1_024;
    /** The number of features that describe a task at an agent. */
    public static final int COST_FEATURES = 256;
    /** The height in pixels at which a line of text is read. */
    public static final int LINE_HEIGHT = 48;
    private static final Set<String> BERT_INPUTS = Set.of("input_ids", "attention_mask", "token_type_ids");

    /** Specs may use any word. */
    public static ModelType of(String word) {
        return Stream.of(values()).filter(type -> type.word().equals(word)).findFirst().orElse(OTHER);
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether the service has its own small network for this type, which it can train. */
    public boolean trainable() {
        return this == PATTERN_RECOGNITION || this == PREDICTION || this == OPTIMIZATION;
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
            case TEXT_DETECTION -> takesPictures(signature, Signature.ANY, 4)
                    ? ""
                    : "FP32[-1, 3, -1, -1] to FP32[-1, 1, -1, -1]";
            case TEXT_RECOGNITION -> takesPictures(signature, LINE_HEIGHT, 3)
                    ? ""
                    : "FP32[-1, 3, " + LINE_HEIGHT + ", -1] to FP32[-1, -1, classes]";
            case OTHER -> "";
        };
        if (!needed.isEmpty()) {
            throw new SwarmException(NeuralCodes.INVALID_MODEL, "it maps " + in + " to " + out + ", but type " + word()
                    + " needs " + needed + "; without a type any signature is served");
        }
    }

    /** Whether the model takes colour pictures of that height and of any width, and has one output of that rank. */
    private static boolean takesPictures(Signature signature, long height, int outputRank) {
        if (signature.inputs().size() != 1 || signature.outputs().size() != 1) {
            return false;
        }
        var in = signature.inputs().getFirst();
        var out = signature.outputs().getFirst();
        return in.datatype() == DataType.FP32 && in.shape().size() == 4 && in.shape().get(1) == 3
                && (in.shape().get(2) == height || in.shape().get(2) == Signature.ANY) && in.width() == Signature.ANY
                && out.datatype() == DataType.FP32 && out.shape().size() == outputRank;
    }
}
