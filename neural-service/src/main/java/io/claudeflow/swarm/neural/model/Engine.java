package io.claudeflow.swarm.neural.model;

import io.claudeflow.swarm.mesh.neural.Tensor;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Runs ONNX models. Blocks. Failures: InvalidModel when opening, InferenceFailed when running. */
public interface Engine {
    Session open(Path file);

    Session open(byte[] model);

    /** A loaded model. Several threads may run it at once; close it when none does. */
    interface Session extends AutoCloseable {
        Signature signature();

        /** @param running gets an action with which another thread can abort this run */
        List<Tensor> run(List<Tensor> inputs, Consumer<Runnable> running);

        default List<Tensor> run(List<Tensor> inputs) {
            return run(inputs, _ -> {});
        }

        @Override
        void close();
    }
}
