package io.claudeflow.swarm.neural;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.claudeflow.swarm.neural.adapter.onnx.GraphBuilder;
import io.claudeflow.swarm.neural.adapter.onnx.v1.Onnx;
import java.util.List;

/** Writes ONNX files with what {@link GraphBuilder} lacks. The numbers of fields and types are those of onnx.proto. */
final class TestModel {
    static final int FLOAT = 1;
    static final int INT16 = 5;
    static final int INT64 = 7;
    static final int STRING = 8;
    static final int BOOL = 9;
    static final int FLOAT16 = 10;
    static final int UINT32 = 12;

    private TestModel() {}

    /** A model that returns its input {@code x} as {@code y}. */
    static byte[] identity(int type, long... shape) {
        return file(Onnx.Graph.newBuilder()
                .addInput(value("x", type, shape))
                .addNode(node("Identity", "y", "x"))
                .addOutput(value("y", type, shape)));
    }

    /** Like scikit-learn's export of a classifier, whose probabilities are its input {@code x}. */
    static byte[] zipMap(String... labels) {
        var attribute = message(1, "classlabels_strings", 20, 8);
        for (var label : labels) {
            attribute = attribute.concat(message(9, label));
        }
        var maps = message(4, message(1, message(5, message(1, STRING, 2, message(1, message(1, FLOAT))))));
        return file(Onnx.Graph.newBuilder()
                .addInput(value("x", FLOAT, -1, labels.length))
                .addNode(node("ZipMap", "maps", "x").setUnknownFields(fields(5, attribute, 7, "ai.onnx.ml")))
                .addNode(node("Identity", "y", "maps"))
                .addOutput(Onnx.Value.newBuilder().setName("y").setUnknownFields(fields(2, maps))));
    }

    /** Turns texts to lower case, like the first step of an exported TfidfVectorizer. */
    static byte[] lowerCase() {
        return file(Onnx.Graph.newBuilder()
                .addInput(value("x", STRING, -1))
                .addNode(node("StringNormalizer", "y", "x")
                        .setUnknownFields(fields(5, message(1, "case_change_action", 20, 3, 4, "LOWER"))))
                .addOutput(value("y", STRING, -1)));
    }

    /** Translates one word. */
    static byte[] dictionary(String word, String translation) {
        return file(Onnx.Graph.newBuilder()
                .addInput(value("x", STRING, -1))
                .addNode(node("LabelEncoder", "y", "x")
                        .setUnknownFields(fields(7, "ai.onnx.ml", 5, message(1, "keys_strings", 20, 8, 9, word), 5,
                                message(1, "values_strings", 20, 8, 9, translation))))
                .addOutput(value("y", STRING, -1)));
    }

    /** Adds two weights to {@code x}. They are in another file, and belong to a Constant node. */
    static byte[] plusWeights(String location, int offset) {
        var weights = message(1, 2, 2, FLOAT, 14, 1, 13, message(1, "location", 2, location), 13,
                message(1, "offset", 2, String.valueOf(offset)), 13, message(1, "length", 2, "8"));
        return file(Onnx.Graph.newBuilder()
                .addInput(value("x", FLOAT, -1, 2))
                .addNode(node("Constant", "w").setUnknownFields(fields(5, message(1, "value", 20, 4, 5, weights))))
                .addNode(node("Add", "y", "x", "w"))
                .addOutput(value("y", FLOAT, -1, 2)));
    }

    /** Negates {@code x} as often as {@code times} says. */
    static byte[] loop() {
        var body = Onnx.Graph.newBuilder()
                .setName("body")
                .addInput(value("round", INT64))
                .addInput(value("more", BOOL))
                .addInput(value("before", FLOAT, 1))
                .addNode(node("Identity", "again", "more"))
                .addNode(node("Neg", "after", "before"))
                .addOutput(value("again", BOOL))
                .addOutput(value("after", FLOAT, 1));
        return file(Onnx.Graph.newBuilder()
                .addInput(value("times", INT64))
                .addInput(value("x", FLOAT, 1))
                .addNode(node("Loop", "y", "times", "", "x")
                        .setUnknownFields(fields(5, message(1, "body", 20, 5, 6, body.build().toByteString()))))
                .addOutput(value("y", FLOAT, 1)));
    }

    private static byte[] file(Onnx.Graph.Builder graph) {
        return Onnx.Model.newBuilder()
                .setIrVersion(8)
                .addOpsetImport(Onnx.Model.OperatorSet.newBuilder().setVersion(17))
                .addOpsetImport(
                        Onnx.Model.OperatorSet.newBuilder().setVersion(2).setUnknownFields(fields(1, "ai.onnx.ml")))
                .setGraph(graph.setName("test"))
                .build()
                .toByteArray();
    }

    private static Onnx.Node.Builder node(String operator, String output, String... inputs) {
        return Onnx.Node.newBuilder().setOpType(operator).addOutput(output).addAllInput(List.of(inputs));
    }

    private static Onnx.Value.Builder value(String name, int type, long... shape) {
        var value = Onnx.Value.newBuilder().setName(name);
        var sizes = value.getTypeBuilder().getTensorTypeBuilder().setElemType(type).getShapeBuilder();
        for (long size : shape) {
            var dimension = sizes.addDimBuilder();
            if (size >= 0) {
                dimension.setDimValue(size);
            }
        }
        return value;
    }

    private static ByteString message(Object... pairs) {
        return fields(pairs).toByteString();
    }

    /** @param pairs the number of a field and its value, in turn */
    private static UnknownFieldSet fields(Object... pairs) {
        var fields = UnknownFieldSet.newBuilder();
        for (int at = 0; at < pairs.length; at += 2) {
            int number = (Integer) pairs[at];
            switch (pairs[at + 1]) {
                case Integer whole -> fields.mergeVarintField(number, whole);
                case String text -> fields.mergeLengthDelimitedField(number, ByteString.copyFromUtf8(text));
                default -> fields.mergeLengthDelimitedField(number, (ByteString) pairs[at + 1]);
            }
        }
        return fields.build();
    }
}
