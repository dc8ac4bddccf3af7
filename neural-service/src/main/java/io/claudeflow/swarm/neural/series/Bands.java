package io.claudeflow.swarm.neural.series;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The distance of a quantile from the median, which is taken from the errors of earlier forecasts of the same series (split conformal
 * prediction: Lei et al., 2018).
 */
final class Bands {
    /** A step needs this many errors of its own, and a quarter of those of the first step. */
    private static final int MIN_ERRORS = 8;
    /** Beyond the steps that the series can test, errors grow with this power of the step. A random walk has 0.5, and noise has 0. */
    private static final double GROWTH = 0.3;

    /** The sorted absolute errors of each step that has enough. */
    private final List<double[]> errors = new ArrayList<>();

    Bands(double[] series, int[] origins, Ensemble ensemble, int horizon) {

        for (int step = 0; step < horizon; step++) {
            int ahead = step;
            var known = IntStream.range(0, origins.length)
                    .filter(n -> origins[n] + ahead < series.length)
                    .mapToDouble(n -> Math.abs(series[origins[n] + ahead] - ensemble.at(n, ahead)))
                    .sorted()
                    .toArray();
            if (step > 0 && known.length < Math.max(MIN_ERRORS, origins.length / 4)) {
                break;
            }
            errors.add(known);
        }
    }

    /** Returns what has to be added to the median of that step. It is negative for levels below 0.5. */
    double offset(int step, double level) {
        int measured = Math.min(step, errors.size() - 1);
        var known = errors.get(measured);
        int rank = Math.clamp((long) Math.ceil((known.length + 1) * Math.abs(2 * level - 1)), 1, known.length);
        return Math.signum(level - 0.5) * known[rank - 1] * Math.pow((step + 1.0) / (measured + 1), GROWTH);
    }
}
