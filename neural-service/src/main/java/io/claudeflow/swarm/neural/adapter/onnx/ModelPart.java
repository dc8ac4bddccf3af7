package io.claudeflow.swarm.neural.adapter.onnx;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The messages of an ONNX file, and how they nest. Field numbers are those of https://onnx.ai/onnx/repo-docs/IR.html. */
enum ModelPart {
    MODEL,
    FUNCTION,
    GRAPH,
    VALUE,
    NODE,
    ATTRIBUTE,
    SPARSE_TENSOR,
    TENSOR;

    static final int MODEL_GRAPH = 7;
    static final int GRAPH_INPUT = 11;
    static final int VALUE_NAME = 1;
    static final int VALUE_TYPE = 2;
    static final int NODE_OPERATOR = 4;
    static final int NODE_ATTRIBUTE = 5;
    /** Protobuf's own limit, beyond which ONNX Runtime does not read a file either. */
    private static final int DEEPEST = 100;

    /** Visits all parts of a model, also those of subgraphs and functions. */
    static void visit(WireMessage model, BiConsumer<ModelPart, WireMessage> visitor) {
        var _ = rewrite(model, (part, message) -> {
            visitor.accept(part, message);
            return null;
        });
    }

    /**
     * A copy of the model with some parts replaced.
     *
     * @param change returns null to keep a part; only then it gets the parts inside that one
     */
    static WireDraft rewrite(WireMessage model, BiFunction<ModelPart, WireMessage, @Nullable WireDraft> change) {
        var changed = MODEL.rewrite(model, change, 0);
        return changed == null ? model.without() : changed;
    }

    private @Nullable WireDraft rewrite(WireMessage message,
            BiFunction<ModelPart, WireMessage, @Nullable WireDraft> change, int depth) {
        if (depth > DEEPEST) {
            throw new UncheckedIOException(new IOException("its graphs are nested too deeply"));
        }
        var changed = change.apply(this, message);
        return changed != null ? changed : message.replacing(field -> inner(field) != null, (field, child) -> {
            var part = inner(field);
            return part == null ? null : part.rewrite(child, change, depth + 1);
        });
    }

    private @Nullable ModelPart inner(int field) {
        return switch (this) {
            case MODEL -> field == MODEL_GRAPH ? GRAPH : field == 25 ? FUNCTION : null;
            case FUNCTION -> field == 7 ? NODE : null;
            case GRAPH -> switch (field) {
                case 1 -> NODE;
                case 5 -> TENSOR;
                case 12, 13 -> VALUE;
                case 15 -> SPARSE_TENSOR;
                default -> null;
            };
            case NODE -> field == NODE_ATTRIBUTE ? ATTRIBUTE : null;
            case ATTRIBUTE -> switch (field) {
                case 5, 10 -> TENSOR;
                case 6, 11 -> GRAPH;
                case 22, 23 -> SPARSE_TENSOR;
                default -> null;
            };
            case SPARSE_TENSOR -> field <= 2 ? TENSOR : null;
            case VALUE, TENSOR -> null;
        };
    }
}
