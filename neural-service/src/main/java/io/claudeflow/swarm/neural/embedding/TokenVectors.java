package io.claudeflow.swarm.neural.embedding;

import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.model.EmbeddingSettings.Pooling;

/** What an embedding model makes of one text: a vector for each token. The first and the last belong to the marks of begin and end. */
final class TokenVectors {
    /** The similarity of a token that has no counterpart. With 0, one such token would decide alone. */
    private static final double UNMATCHED = 0.05;

    private final float[][] vectors;
    private final double[] lengths;
    private final int width;

    /** @param output FP32[1, tokens, dimensions] */
    TokenVectors(Tensor output) {
        width = (int) output.shape()[2];
        vectors = new float[(int) output.shape()[1]][width];
        lengths = new double[vectors.length];
        var all = output.buffer().asFloatBuffer();
        for (int token = 0; token < vectors.length; token++) {
            all.get(vectors[token]);
            lengths[token] = Math.sqrt(dot(vectors[token], vectors[token]));
        }
    }

    /** The text's vector, as sentence-transformers makes it: the mean of all or the first one, scaled to length 1. */
    float[] pooled(Pooling pooling) {
        var sum = new float[width];
        int tokens = pooling == Pooling.FIRST_TOKEN ? Math.min(1, vectors.length) : vectors.length;
        for (int token = 0; token < tokens; token++) {
            for (int at = 0; at < width; at++) {
                sum[at] += vectors[token][at];
            }
        }
        float length = (float) Math.sqrt(dot(sum, sum));
        for (int at = 0; length > 0 && at < width; at++) {
            sum[at] /= length;
        }
        return sum;
    }

    /**
     * How well a text covers this query, from 0 to 1. Each token takes its cosine with the closest token of the text, as in ColBERT (Khattab
     * and Zaharia, 2020). Their mean is geometric, so that good matches do not make up for a missing one, and weighted by the lengths of the
     * vectors, which are short for filler words.
     */
    float foundIn(TokenVectors text) {
        double logarithms = 0;
        double weights = 0;
        for (int token = 1; token < vectors.length - 1; token++) {
            logarithms += lengths[token] * Math.log(text.closest(vectors[token], lengths[token]));
            weights += lengths[token];
        }
        return weights > 0 ? (float) Math.min(1, Math.exp(logarithms / weights)) : 0;
    }

    private double closest(float[] vector, double length) {
        double best = UNMATCHED;
        for (int token = 1; token < vectors.length - 1; token++) {
            double scale = length * lengths[token];
            best = scale > 0 ? Math.max(best, dot(vector, vectors[token]) / scale) : best;
        }
        return best;
    }

    private static float dot(float[] one, float[] other) {
        float sum = 0;
        for (int at = 0; at < one.length; at++) {
            sum += one[at] * other[at];
        }
        return sum;
    }
}
