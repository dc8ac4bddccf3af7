package io.claudeflow.swarm.neural.embedding;

import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.inference.InferenceService;
import io.claudeflow.swarm.neural.model.Limits;
import io.claudeflow.swarm.neural.model.ServedModel;
import io.claudeflow.swarm.neural.port.ModelStore;
import io.claudeflow.swarm.neural.work.Deadline;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Embeds texts as sentence-transformers does: the mean of the tokens' vectors, scaled to length 1. */
public final class Embedder {
    public static final int MOST_TEXTS = 256;
    public static final int LONGEST_TEXT = 65_536;
    /** Texts of one request that wait at the model together. */
    private static final int AT_ONCE = 4;

    private final InferenceService inference;
    private final ModelStore store;
    /** By the digests of their vocabularies. */
    private final Map<String, WordPieceTokenizer> tokenizers = new ConcurrentHashMap<>();

    public Embedder(InferenceService inference, ModelStore store) {
        this.inference = inference;
        this.store = store;
    }

    /** Throws Invalid. */
    public static void check(List<String> texts) {
        Limits.count("input", texts.size(), 1, MOST_TEXTS);
        for (int at = 0; at < texts.size(); at++) {
            if (texts.get(at).length() > LONGEST_TEXT) {
                throw Limits.invalid("input[" + at + "]",
                        "has " + texts.get(at).length() + " characters, allowed are " + LONGEST_TEXT);
            }
        }
    }

    public NeuralReply.Embeddings embed(ServedModel model, List<String> texts, Deadline deadline) {
        var tokenizer = tokenizers.computeIfAbsent(Objects.requireNonNull(model.version().vocabulary()),
                digest -> new WordPieceTokenizer(
                        new String(store.content(model.name(), digest), StandardCharsets.UTF_8)));
        var tokens = texts.stream().map(tokenizer::encode).toList();
        var vectors = new ArrayList<float[]>();
        tokens.stream()
                .map(ids -> inference.infer(model, inputs(model, ids), deadline))
                .gather(Gatherers.windowFixed(AT_ONCE))
                .forEach(running -> running.forEach(outputs -> vectors.add(pooled(outputs.await().getFirst()))));
        return new NeuralReply.Embeddings(model.name(), model.version().digest(), vectors,
                tokens.stream().mapToInt(ids -> ids.length).sum());
    }

    private static List<Tensor> inputs(ServedModel model, long[] ids) {
        return model.version()
                .signature()
                .inputs()
                .stream()
                .map(input -> Tensor.of(input.name(), switch (input.name()) {
                    case "input_ids" -> ids;
                    case "attention_mask" -> Arrays.stream(ids).map(_ -> 1).toArray();
                    default -> new long[ids.length];
                }, 1, ids.length))
                .toList();
    }

    private static float[] pooled(Tensor tokens) {
        var vector = new float[(int) tokens.shape()[2]];
        var all = tokens.floats();
        for (int at = 0; at < all.length; at++) {
            vector[at % vector.length] += all[at];
        }
        double length = Math.sqrt(IntStream.range(0, vector.length).mapToDouble(at -> vector[at] * vector[at]).sum());
        for (int at = 0; length > 0 && at < vector.length; at++) {
            vector[at] /= (float) length;
        }
        return vector;
    }
}
