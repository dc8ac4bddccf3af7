package io.claudeflow.swarm.neural.series;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * A straight line and a repeating profile, fitted to a series by least squares.
 *
 * @param profile the season's value at each index, modulo its length
 */
record Decomposition(double slope, double[] profile) {
    /** Fits the last {@code cycles} seasons before {@code end}; at least two. A period of 1 gives only the line. */
    static Decomposition fit(double[] series, int end, int period, int cycles) {
        int begin = end - cycles * period;
        double covariance = 0;
        double variance = 0;
        for (int at = begin; at < end; at++) {
            double time = period * (Math.floorDiv(at - begin, period) - (cycles - 1) / 2.0);
            covariance += time * (series[at] - series[begin]);
            variance += time * time;
        }
        double slope = covariance / variance;
        var profile = new double[period];
        for (int at = begin; at < end; at++) {
            profile[at % period] += (series[at] - slope * at) / cycles;
        }
        return new Decomposition(slope, profile);
    }

    static Decomposition fit(double[] series, int period) {
        return fit(series, series.length, period, series.length / period);
    }

    double at(int index) {
        return slope * index + profile[index % profile.length];
    }

    /** What line and profile do not explain, without rounding errors. */
    double[] remainder(double[] series) {
        double rounding = 1e-10 * Arrays.stream(series).map(Math::abs).max().orElse(0);
        return IntStream.range(0, series.length)
                .mapToDouble(index -> series[index] - at(index))
                .map(rest -> Math.abs(rest) <= rounding ? 0 : rest)
                .toArray();
    }
}
