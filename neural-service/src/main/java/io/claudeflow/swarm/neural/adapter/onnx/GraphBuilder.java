package io.claudeflow.swarm.neural.adapter.onnx;

import com.google.protobuf.ByteString;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.adapter.onnx.v1.Onnx;
import io.claudeflow.swarm.neural.model.Signature;
import java.util.Arrays;
import java.util.List;

/** Writes an ONNX file with FP32 tensors. Values are referred to by the names that the methods return. */
public final class GraphBuilder {
    static final int FLOAT = 1;
    private static final int IR_VERSION = 8;
    private static final int OPERATOR_SET = 17;

    private final Onnx.Graph.Builder graph = Onnx.Graph.newBuilder().setName("swarm");

    /** @param shape {@link Signature#ANY} for the number of rows */
    public String input(String name, long... shape) {
        graph.addInput(value(name, shape));
        return name;
    }

    public void output(String name, String value, long... shape) {
        graph.addNodeBuilder().setOpType("Identity").addInput(value).addOutput(name);
        graph.addOutput(value(name, shape));
    }

    public String constant(Tensor tensor) {
        return graph.addInitializerBuilder()
                .setName(tensor.name())
                .setDataType(FLOAT)
                .addAllDims(Arrays.stream(tensor.shape()).boxed().toList())
                .setRawData(ByteString.copyFrom(tensor.data()))
                .getName();
    }

    public String constant(double value) {
        return constant(Tensor.of("c" + graph.getInitializerCount(), new float[]{(float) value}));
    }

    /** Applies an operator with its default attributes. */
    public String apply(String operator, String... inputs) {
        var name = "v" + graph.getNodeCount();
        graph.addNodeBuilder().setOpType(operator).addAllInput(List.of(inputs)).addOutput(name);
        return name;
    }

    public byte[] build() {
        return Onnx.Model.newBuilder()
                .setIrVersion(IR_VERSION)
                .addOpsetImport(Onnx.Model.OperatorSet.newBuilder().setVersion(OPERATOR_SET))
                .setGraph(graph)
                .build()
                .toByteArray();
    }

    private static Onnx.Value.Builder value(String name, long[] shape) {
        var value = Onnx.Value.newBuilder().setName(name);
        var dimensions = value.getTypeBuilder().getTensorTypeBuilder().setElemType(FLOAT).getShapeBuilder();
        for (long size : shape) {
            var dimension = Onnx.Value.Dimension.newBuilder();
            dimensions.addDim(size == Signature.ANY ? dimension.setDimParam("rows") : dimension.setDimValue(size));
        }
        return value;
    }
}
