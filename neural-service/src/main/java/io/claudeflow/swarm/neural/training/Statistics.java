package io.claudeflow.swarm.neural.training;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * All that linear regression needs to know of samples. Those of several data sets add up to those of their union.
 *
 * @param xx X'X, row by row
 * @param xy X'Y, row by row
 */
public record Statistics(int samples, double[] xx, double[] xy) {
    public int inputs() {
        return (int) Math.sqrt(xx.length);
    }

    public int outputs() {
        return xy.length / inputs();
    }

    public Statistics plus(Statistics other) {
        return new Statistics(samples + other.samples, sum(xx, other.xx), sum(xy, other.xy));
    }

    /** Whether they are finite, and for a model with that many inputs and outputs. */
    public boolean fit(int inputs, int outputs) {
        return samples > 0 && xx.length == inputs * inputs && xy.length == inputs * outputs
                && Arrays.stream(xx).allMatch(Double::isFinite) && Arrays.stream(xy).allMatch(Double::isFinite);
    }

    private static double[] sum(double[] one, double[] other) {
        return IntStream.range(0, one.length).mapToDouble(at -> one[at] + other[at]).toArray();
    }
}
