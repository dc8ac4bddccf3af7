package io.claudeflow.swarm.neural.model;

import io.claudeflow.swarm.mesh.neural.DataType;
import io.claudeflow.swarm.mesh.neural.Tensor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The inputs and outputs of a model. */
public record Signature(List<TensorSpec> inputs, List<TensorSpec> outputs) {
    public static final long ANY = -1;

    /** @param shape {@link #ANY} where the size is free */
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

    /** Whether inputs can be joined, and outputs split, along their first dimension. */
    public boolean batches() {
        return !inputs.isEmpty() && haveRows(inputs) && haveRows(outputs);
    }

    private static boolean haveRows(List<TensorSpec> specs) {
        for (var spec : specs) {
            if (!spec.hasRows()) {
                return false;
            }
        }
        return true;
    }

    /** The given inputs in the model's order. Throws Invalid unless they are complete, of the right type and shape, and finite. */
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
        boolean fits = shape.length == spec.shape().size();
        double elements = 1;
        for (int axis = 0; fits && axis < shape.length; axis++) {
            long wanted = spec.shape().get(axis);
            fits = wanted == ANY ? shape[axis] > 0 : shape[axis] == wanted;
            elements *= shape[axis];
        }
        if (!fits) {
            throw Limits.invalid(field(index) + ".shape",
                    "is " + Arrays.toString(shape) + "; the model takes " + spec.shape()
                            + ", where -1 is any size from 1");
        }
        if (elements * type.bytes() != tensor.data().length) {
            throw Limits.invalid(field(index) + ".data",
                    "has " + tensor.data().length / type.bytes() + " elements; its shape needs " + (long) elements);
        }
        var data = tensor.buffer();
        for (int at = 0; type.floating() && data.hasRemaining(); at++) {
            double value = type == DataType.FP32 ? data.getFloat() : data.getDouble();
            if (!Double.isFinite(value)) {
                throw Limits.invalid(field(index) + ".data[" + at + "]", "is " + value + ", and has to be finite");
            }
        }
    }

    private static String field(int index) {
        return "inputs[" + index + "]";
    }
}
