package io.claudeflow.swarm.neural.adapter.onnx;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.onnxruntime.engine.OrtNDArray;
import ai.djl.translate.NoBatchifyTranslator;
import ai.djl.translate.TranslatorContext;
import io.claudeflow.swarm.mesh.neural.DataType;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.model.Signature;
import java.lang.foreign.Arena;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Translates between our tensors and DJL's arrays. It has no state. The native memory of a run is freed with the run's context. */
final class TensorTranslator implements NoBatchifyTranslator<List<Tensor>, List<Tensor>> {
    private final Signature signature;

    TensorTranslator(Signature signature) {
        this.signature = signature;
    }

    /** DJL's engine has no arrays of INT16, and does not run a model without inputs. */
    boolean translates() {
        return !signature.inputs().isEmpty()
                && signature.inputs().stream().noneMatch(input -> input.datatype() == DataType.INT16);
    }

    @Override
    @SuppressWarnings("MustBeClosedChecker") // The manager closes the arena.
    public NDList processInput(TranslatorContext context, List<Tensor> inputs) {
        var manager = context.getNDManager();
        var arena = Arena.ofConfined();
        manager.attachInternal("inputs", arena);
        var arrays = new NDList(inputs.size());
        for (var input : inputs) {
            var array = array(input, manager, arena);
            array.setName(input.name());
            arrays.add(array);
        }
        return arrays;
    }

    private static NDArray array(Tensor input, NDManager manager, Arena arena) {
        var shape = new Shape(input.shape());
        if (input.datatype() == DataType.BYTES) {
            var texts = input.texts();
            var array = manager.create(texts.toArray(String[]::new), StandardCharsets.UTF_8, shape);
            NativeTexts.write(((OrtNDArray) array).getTensor(), texts);
            return array;
        }
        return manager.create(NativeTensors.data(input, arena), shape, switch (input.datatype()) {
            case BOOL -> ai.djl.ndarray.types.DataType.BOOLEAN;
            case FP16 -> ai.djl.ndarray.types.DataType.FLOAT16;
            case FP32 -> ai.djl.ndarray.types.DataType.FLOAT32;
            case FP64 -> ai.djl.ndarray.types.DataType.FLOAT64;
            default -> ai.djl.ndarray.types.DataType.valueOf(input.datatype().name());
        });
    }

    @Override
    public List<Tensor> processOutput(TranslatorContext context, NDList arrays) {
        var outputs = new ArrayList<Tensor>(arrays.size());
        for (var spec : signature.outputs()) {
            outputs.add(NativeTensors.copy(spec, ((OrtNDArray) arrays.get(spec.name())).getTensor()));
        }
        return outputs;
    }
}
