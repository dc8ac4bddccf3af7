package io.claudeflow.swarm.autoscaler.forecast;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** A forecast: one value for each of the {@link #LEVELS}. */
public record Quantiles(double[] values) {
    public static final List<Double> LEVELS = List.of(0.3, 0.5, 0.7, 0.8, 0.9, 0.95, 0.98, 0.99, 0.995);
    /** The standard normal distribution at those levels. */
    private static final double[] NORMAL = {-0.52, 0, 0.52, 0.84, 1.28, 1.64, 2.05, 2.33, 2.58};
    /** Beyond the last level, a value grows by this share for each further nine. */
    private static final double TAIL = 0.3;

    /** The approximate quantiles of a Poisson distribution with that mean. */
    static Quantiles around(double mean) {
        return rising(Arrays.stream(NORMAL).map(deviations -> mean + deviations * Math.sqrt(mean)).toArray());
    }

    /** Raises values that are below 0 or below their predecessor. */
    static Quantiles rising(double[] values) {
        Arrays.setAll(values, at -> Math.max(values[at], at == 0 ? 0 : values[at - 1]));
        return new Quantiles(values);
    }

    /** The number of nines of a level: 2 for 0.99. */
    static double nines(double level) {
        return -Math.log10(1 - level);
    }

    /** The value at a level, interpolated between the known ones. */
    double at(double nines) {
        int upper = 1;
        while (upper < values.length - 1 && nines > nines(LEVELS.get(upper))) {
            upper++;
        }
        double from = nines(LEVELS.get(upper - 1));
        double to = nines(LEVELS.get(upper));
        return nines > to
                ? values[upper] * (1 + TAIL * (nines - to))
                : values[upper - 1] + (values[upper] - values[upper - 1]) * Math.max(0, nines - from) / (to - from);
    }

    /** The mean pinball loss. */
    double loss(double actual) {
        return IntStream.range(0, values.length)
                .mapToDouble(at -> (actual - values[at]) * (LEVELS.get(at) - (actual < values[at] ? 1 : 0)))
                .sum() / values.length;
    }

    boolean within(double most) {
        return values.length == LEVELS.size() && Arrays.stream(values).allMatch(value -> value >= 0 && value <= most);
    }
}
