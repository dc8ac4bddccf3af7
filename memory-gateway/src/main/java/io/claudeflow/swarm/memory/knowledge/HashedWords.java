package io.claudeflow.swarm.memory.knowledge;

import io.claudeflow.swarm.memory.port.Embeddings;
import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.vertx.core.Future;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Stands in for an embedding model: a text's vector counts its words and their runs of three letters, each at the place of its hash. So
 * "slow" is close to "slower", but not to "sluggish".
 */
final class HashedWords implements Embeddings {
    private static final String NAME = "words";
    private static final int SIZE = 384;
    private static final int RUN = 3;
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{M}\\p{N}]+");

    @Override
    public Future<NeuralReply.Embeddings> of(List<String> texts) {
        return Future.succeededFuture(
                new NeuralReply.Embeddings(NAME, NAME, texts.stream().map(HashedWords::vector).toList(), 0));
    }

    private static float[] vector(String text) {
        var vector = new float[SIZE];
        WORD.matcher(text.toLowerCase(Locale.ROOT))
                .results()
                .map(word -> " " + word.group() + " ")
                .distinct()
                .forEach(word -> {
                    for (int at = 0; at + RUN <= word.length(); at++) {
                        // Half of the runs count negatively, so that those that share a place cancel out on average.
                        int hash = word.substring(at, at + RUN).hashCode() * 0x9E3779B1;
                        vector[(hash >>> 8) % SIZE] += hash < 0 ? -1 : 1;
                    }
                });
        double length = Math.sqrt(IntStream.range(0, SIZE).mapToDouble(at -> vector[at] * vector[at]).sum());
        for (int at = 0; at < SIZE && length > 0; at++) {
            vector[at] /= (float) length;
        }
        return vector;
    }

    @Override
    public Future<List<Float>> rerank(String query, List<String> texts) {
        return Future.succeededFuture(List.of());
    }
}
