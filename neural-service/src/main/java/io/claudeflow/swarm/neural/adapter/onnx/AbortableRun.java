package io.claudeflow.swarm.neural.adapter.onnx;

import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtLoggingLevel;
import ai.onnxruntime.OrtSession;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.model.Signature;
import java.lang.foreign.Arena;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One run on the session itself, which another thread can abort. An abort must not meet options that are being freed. */
final class AbortableRun implements AutoCloseable {
    private final OrtSession.RunOptions options = new OrtSession.RunOptions();
    private final Map<String, OnnxTensor> tensors = new HashMap<>();
    private boolean closed;

    AbortableRun() throws OrtException {
        options.setLogLevel(OrtLoggingLevel.ORT_LOGGING_LEVEL_FATAL);
    }

    List<Tensor> run(OrtSession session, Signature signature, List<Tensor> inputs, Arena arena) throws OrtException {
        for (var input : inputs) {
            tensors.put(input.name(), NativeTensors.create(input, arena));
        }
        try (var result = session.run(tensors, options)) {
            var outputs = new ArrayList<Tensor>();
            for (var spec : signature.outputs()) {
                outputs.add(NativeTensors.copy(spec, (OnnxTensor) result.get(spec.name()).orElseThrow()));
            }
            return outputs;
        }
    }

    synchronized void abort() {
        try {
            if (!closed) {
                options.setTerminate(true);
            }
        } catch (OrtException e) {
            throw new IllegalStateException("a run cannot be aborted", e);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        options.close();
        tensors.values().forEach(OnnxTensor::close);
    }
}
