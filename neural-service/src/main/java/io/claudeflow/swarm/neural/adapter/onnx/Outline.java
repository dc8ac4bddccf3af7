package io.claudeflow.swarm.neural.adapter.onnx;

import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.model.Limits;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What ONNX Runtime does not tell about a model.
 *
 * @param scalars the inputs of rank 0, which the runtime does not distinguish from those of any rank
 * @param caches the values that are joined with others, such as the past keys of a language model
 * @param loops whether the values of its inputs may decide how long it runs
 * @param missingValues whether an operator gives NaN the meaning of a missing value
 */
record Outline(Set<String> scalars, Set<String> caches, boolean loops, boolean missingValues) {
    private static final Set<String> LOOPS = Set.of("Loop", "BeamSearch", "GreedySearch", "Sampling");
    private static final Set<String> MISSING_VALUES = Set.of("TreeEnsemble", "TreeEnsembleClassifier",
            "TreeEnsembleRegressor", "Imputer", "LabelEncoder", "IsNaN");
    private static final Set<String> JOINS = Set.of("Concat", "Attention", "MultiHeadAttention", "GroupQueryAttention");
    private static final int NODE_INPUT = 1;
    private static final int TYPE_TENSOR = 1;
    private static final int TENSOR_SHAPE = 2;
    private static final int SHAPE_DIMENSION = 1;

    /** Of a file that ONNX Runtime has loaded. */
    static Outline of(Path file) {
        try (var arena = Arena.ofConfined()) {
            var model = WireMessage.of(file, arena);
            var operators = new HashSet<String>();
            var caches = new HashSet<String>();
            ModelPart.visit(model, (part, message) -> {
                if (part == ModelPart.NODE) {
                    var operator = message.text(ModelPart.NODE_OPERATOR);
                    operators.add(operator);
                    if (JOINS.contains(operator)) {
                        message.messages(NODE_INPUT).forEach(name -> caches.add(name.text()));
                    }
                }
            });
            var scalars = model.message(ModelPart.MODEL_GRAPH)
                    .messages(ModelPart.GRAPH_INPUT)
                    .stream()
                    .filter(Outline::scalar)
                    .map(input -> input.text(ModelPart.VALUE_NAME))
                    .collect(Collectors.toSet());
            return new Outline(scalars, caches, !Collections.disjoint(operators, LOOPS),
                    !Collections.disjoint(operators, MISSING_VALUES));
        } catch (UncheckedIOException e) {
            // The runtime also loads its own format, which is no protobuf.
            return new Outline(Set.of(), Set.of(), true, false);
        }
    }

    private static boolean scalar(WireMessage input) {
        var tensor = input.message(ModelPart.VALUE_TYPE).message(TYPE_TENSOR);
        return tensor.has(TENSOR_SHAPE) && !tensor.message(TENSOR_SHAPE).has(SHAPE_DIMENSION);
    }

    /** Throws Invalid for inputs that fit the signature, but from which the model would compute nonsense, or crash. */
    void check(List<Tensor> inputs) {
        for (var input : inputs) {
            if (input.shape().length > 0 && scalars.contains(input.name())) {
                throw Limits.invalid("inputs", "'" + input.name() + "' has the shape " + Arrays.toString(input.shape())
                        + "; the model takes a single value, whose shape is []");
            }
            // Some operators divide by a size, which ends the process if it is 0.
            if (input.data().length == 0 && (!caches.contains(input.name())
                    || inputs.stream().allMatch(other -> other.data().length == 0))) {
                throw Limits.invalid("inputs", "'" + input.name() + "' has the shape " + Arrays.toString(input.shape())
                        + "; send at least one element: only a cache that the model joins with other values may be empty");
            }
            int missing = missingValues ? -1 : input.indexOf(Double::isNaN);
            if (missing >= 0) {
                throw Limits.invalid("inputs", "data[" + missing + "] of '" + input.name()
                        + "' is null or NaN, and has "
                        + "to be a finite number: the model has no tree or imputer that handles missing values");
            }
        }
    }
}
