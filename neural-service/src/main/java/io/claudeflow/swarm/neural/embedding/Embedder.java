package io.claudeflow.swarm.neural.embedding;

import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.inference.InferenceService;
import io.claudeflow.swarm.neural.model.Limits;
import io.claudeflow.swarm.neural.model.ServedModel;
import io.claudeflow.swarm.neural.work.Deadline;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs texts through an embedding model. */
public final class Embedder {
    public static final int MAX_TEXTS = 256;
    public static final int MAX_TEXT_LENGTH = 65_536;
    /** Texts of one request that wait at the model together. */
    private static final int AT_ONCE = 4;

    private final InferenceService inference;

    public Embedder(InferenceService inference) {
        this.inference = inference;
    }

    /** Throws Invalid. */
    public static void check(List<String> texts) {
        Limits.count("input", texts.size(), 1, MAX_TEXTS);
        IntStream.range(0, texts.size()).forEach(at -> check("input[" + at + "]", texts.get(at)));
    }

    /** Throws Invalid. */
    public static void check(String field, String text) {
        if (text.length() > MAX_TEXT_LENGTH) {
            throw Limits.invalid(field, "has " + text.length() + " characters, allowed are " + MAX_TEXT_LENGTH);
        }
    }

    /** Blocks. */
    public NeuralReply.Embeddings embed(ServedModel model, List<String> texts, Deadline deadline) {
        var tokens = texts.stream().map(text -> inference.tokenize(model, text)).toList();
        var pooling = model.version().embeddingOrDefault().pooling();
        return new NeuralReply.Embeddings(model.name(), model.version().digest(),
                run(model, tokens.stream(), deadline).map(vectors -> vectors.pooled(pooling)).toList(),
                tokens.stream().mapToInt(ids -> ids.length).sum());
    }

    /** Blocks. */
    public NeuralReply.Relevance rerank(ServedModel model, String query, List<String> texts, Deadline deadline) {
        var tokens = Stream.concat(Stream.of(query), texts.stream()).map(text -> inference.tokenize(model, text));
        var all = run(model, tokens, deadline).iterator();
        var asked = all.next();
        var scores = new ArrayList<Float>();
        all.forEachRemaining(text -> scores.add(asked.foundIn(text)));
        return new NeuralReply.Relevance(model.name(), model.version().number(), scores);
    }

    private Stream<TokenVectors> run(ServedModel model, Stream<long[]> texts, Deadline deadline) {
        return texts.map(ids -> inference.infer(model, inputs(model, ids), deadline))
                .gather(Gatherers.windowFixed(AT_ONCE))
                .flatMap(List::stream)
                .map(outputs -> new TokenVectors(outputs.await().getFirst()));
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
}
