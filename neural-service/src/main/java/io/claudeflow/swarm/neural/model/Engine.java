package io.claudeflow.swarm.neural.model;

import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.port.ModelStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs ONNX models and their tokenizers. Blocks. Failures: InvalidModel when opening, InferenceFailed when running. */
public interface Engine {
    Session open(Path file);

    Session open(byte[] model);

    /**
     * Converts a model as it was exported to one file whose outputs are tensors.
     *
     * @param dataFiles fetches a file with weights that the model names; it is called before this method returns
     * @return empty if the file needs no conversion
     */
    Optional<ModelStore.Content> convert(Path file, Function<String, Path> dataFiles);

    Tokenizer tokenizer(Path vocabulary, EmbeddingSettings settings);

    /** Reads the inference.yml of a model that recognises text, and returns the text of each class. The first class is the empty blank, and the last is the space. */
    List<String> characters(Path settings);

    /** A loaded tokenizer. Close it when no thread uses it. */
    interface Tokenizer extends AutoCloseable {
        /** The ids of the text's first tokens, with the model's special tokens. */
        long[] encode(String text);

        @Override
        void close();
    }

    /** A loaded model. Several threads may run it at once; close it when none does. */
    interface Session extends AutoCloseable {
        Signature signature();

        /**
         * Runs a request. Throws Invalid if the model is not made for its values.
         *
         * @param running gets an action with which another thread can abort this run, unless the run is known to be quick
         */
        List<Tensor> run(List<Tensor> inputs, Consumer<Runnable> running);

        /** Runs the service's own inputs to the end. */
        default List<Tensor> run(List<Tensor> inputs) {
            return run(inputs, _ -> {});
        }

        @Override
        void close();
    }
}
