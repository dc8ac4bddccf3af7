package io.claudeflow.swarm.neural.series;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Combines the forecasts of several methods. A method's weight falls with its error on the series' own past, and the faster the more
 * independent tests that past allows. So a long series chooses its best method, and a short one takes the mean of the plausible ones.
 */
final class Ensemble {
    static final String NAIVE = "naive";
    static final String SEASONAL_NAIVE = "seasonal-naive";
    /** A weight is the inverse of the error, raised to a power: this factor times the square root of the number of independent tests. */
    private static final double SHARPNESS = 2.5;
    /** The last value and a stated season are hard to beat, so they begin with this many times the weight of the others. */
    private static final double NAIVE_PRIOR = 2;
    /** A short past cannot tell whether a spike at its end will last. The last value then gains this weight, divided by the number of tests. */
    private static final double JUMP = 1.5;
    /** The newest test counts e to this power times as much as the oldest. */
    private static final double RECENCY = 1;
    /** A method with a smaller share of the weights is left out. */
    private static final double MIN_SHARE = 0.02;
    /** This share of the weights is ignored at each end of a step's values, so that one wild forecast cannot spoil the result. */
    private static final double TRIMMED = 0.25;

    private final Map<String, double[][]> forecasts;
    private final Map<String, Double> weights = new LinkedHashMap<>();

    /**
     * @param stated whether the caller has named the season
     * @param origins where the forecasts begin, in descending order
     * @param forecasts by method, origin and step
     */
    Ensemble(double[] series, int period, boolean stated, int[] origins, Map<String, double[][]> forecasts) {
        this.forecasts = forecasts;
        var errors = new LinkedHashMap<String, Double>();
        forecasts.forEach((method, values) -> errors.put(method, error(series, period, origins, values)));
        double least = Collections.min(errors.values());
        int horizon = forecasts.values().iterator().next()[0].length;
        double tests = Math.min(origins.length,
                1 + (double) (series.length - Math.max(period, origins[origins.length - 1])) / horizon);
        errors.forEach((method, error) -> weights.put(method,
                (method.equals(NAIVE) || stated && method.equals(SEASONAL_NAIVE) ? NAIVE_PRIOR : 1)
                        * (error <= least ? 1 : Math.pow(least / error, SHARPNESS * Math.sqrt(tests)))));
        normalize();
        boolean endsWithSpike = Objects.requireNonNull(forecasts.get(NAIVE))[0][0] != series[series.length - 1];
        if (period == Seasonality.NONE && endsWithSpike) {
            weights.merge(NAIVE, JUMP / tests, Double::sum);
            normalize();
        }
        weights.values().removeIf(share -> share < MIN_SHARE);
        normalize();
    }

    /** The values of the first season do not count, because a seasonal method cannot forecast them. */
    private static double error(double[] series, int period, int[] origins, double[][] forecasts) {
        double sum = 0;
        for (int n = 0; n < origins.length; n++) {
            double weight = Math.exp(-RECENCY * n / origins.length);
            for (int step = Math.max(0, period - origins[n]); step < forecasts[n].length
                    && origins[n] + step < series.length; step++) {
                sum += weight * Math.abs(series[origins[n] + step] - forecasts[n][step]);
            }
        }
        return sum;
    }

    private void normalize() {
        double sum = weights.values().stream().mapToDouble(weight -> weight).sum();
        weights.replaceAll((_, weight) -> weight / sum);
    }

    /** The share of each method that takes part. */
    Map<String, Double> weights() {
        return weights;
    }

    /** The combined forecast from the origin with that index: the weighted mean of the methods, without the lowest and highest values. */
    double at(int origin, int step) {
        var values = weights.entrySet()
                .stream()
                .map(weight -> new Weighted(Objects.requireNonNull(forecasts.get(weight.getKey()))[origin][step],
                        weight.getValue()))
                .sorted(Comparator.comparingDouble(Weighted::value))
                .toList();
        double sum = 0;
        double below = 0;
        for (var one : values) {
            sum += one.value() * (Math.clamp(below + one.weight(), TRIMMED, 1 - TRIMMED)
                    - Math.clamp(below, TRIMMED, 1 - TRIMMED));
            below += one.weight();
        }
        return sum / (1 - 2 * TRIMMED);
    }

    private record Weighted(double value, double weight) {}
}
