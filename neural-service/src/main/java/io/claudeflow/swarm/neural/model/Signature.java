package io.claudeflow.swarm.neural.model;

import io.claudeflow.swarm.mesh.neural.DataType;
import io.claudeflow.swarm.mesh.neural.Tensor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The inputs and outputs of a model. */
public record Signature(List<TensorSpec> inputs, List<TensorSpec> outputs) {
    public static final long ANY = -1;

    /** @param shape {@link #ANY} where the size is free; empty for a single value, and where the rank is free */
    public record TensorSpec(String name, DataType datatype, List<Long> shape) {
        boolean hasRows() {
            return !shape.isEmpty() && shape.getFirst() == ANY;
        }

        /** Whether it has that type and rank, any number of rows, and a fixed last dimension. */
        boolean hasRows(DataType type, int rank) {
            return datatype == type && shape.size() == rank && hasRows() && width() > 0;
        }

        /** The size of the last dimension. */
        public int width() {
            return Math.clamp(shape.getLast(), -1, Integer.MAX_VALUE);
        }

        @Override
        public String toString() {
            return name + " " + datatype + shape;
        }
    }

    /** Whether inputs can be joined, and outputs split, along their first dimension. Rows of texts differ in size, so they cannot. */
    public boolean batches() {
        return !inputs.isEmpty() && haveRows(inputs) && haveRows(outputs);
    }

    private static boolean haveRows(List<TensorSpec> specs) {
        for (var spec : specs) {
            if (!spec.hasRows() || spec.datatype() == DataType.BYTES) {
                return false;
            }
        }
        return true;
    }

    /** The given inputs in the model's order. Throws Invalid unless they are complete, of the right type and shape, and not infinite. */
    public List<Tensor> check(List<Tensor> given) {
        var ordered = new ArrayList<Tensor>(inputs.size());
        for (var spec : inputs) {
            int at = 0;
            while (at < given.size() && !given.get(at).name().equals(spec.name())) {
                at++;
            }
            if (at == given.size()) {
                throw Limits.invalid("inputs", "lacks '" + spec.name() + "'; the model takes " + inputs);
            }
            check(at, given.get(at), spec);
            ordered.add(given.get(at));
        }
        if (given.size() != inputs.size()) {
            throw Limits.invalid("inputs", "has " + given.size() + " tensors; the model takes " + inputs);
        }
        return ordered;
    }

    private static void check(int index, Tensor tensor, TensorSpec spec) {
        var type = tensor.datatype();
        if (type != spec.datatype()) {
            throw Limits.invalid(field(index) + ".datatype", "is " + type + "; the model takes " + spec.datatype());
        }
        var shape = tensor.shape();
        boolean anyRank = spec.shape().isEmpty();
        boolean fits = anyRank || shape.length == spec.shape().size();
        double elements = 1;
        for (int axis = 0; fits && axis < shape.length; axis++) {
            long wanted = anyRank ? ANY : spec.shape().get(axis);
            fits = wanted == ANY ? shape[axis] >= 0 && shape[axis] <= Integer.MAX_VALUE : shape[axis] == wanted;
            elements *= shape[axis];
        }
        if (!fits) {
            throw Limits.invalid(field(index) + ".shape", "is " + Arrays.toString(shape) + "; the model takes "
                    + (anyRank ? "sizes from 0" : spec.shape() + ", where -1 is any size from 0"));
        }
        double given = type == DataType.BYTES ? texts(index, tensor) : (double) tensor.data().length / type.bytes();
        if (elements != given) {
            throw Limits.invalid(field(index) + ".data",
                    "has " + (long) given + " elements; its shape needs " + (long) elements);
        }
        int infinite = tensor.indexOf(Double::isInfinite);
        if (infinite >= 0) {
            throw Limits.invalid(field(index) + ".data[" + infinite + "]", "is "
                    + type.get(tensor.buffer().position(infinite * type.bytes())) + ", and has to be finite");
        }
    }

    private static int texts(int index, Tensor tensor) {
        try {
            var texts = tensor.texts();
            for (int at = 0; at < texts.size(); at++) {
                if (texts.get(at).indexOf(0) >= 0) {
                    throw Limits.invalid(field(index) + ".data[" + at + "]",
                            "has the character U+0000, which a model cannot take; remove it");
                }
            }
            return texts.size();
        } catch (IllegalArgumentException e) {
            throw Limits.invalid(field(index) + ".data", String.valueOf(e.getMessage()));
        }
    }

    private static String field(int index) {
        return "inputs[" + index + "]";
    }
}
