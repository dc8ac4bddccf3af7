package io.claudeflow.swarm.neural.series;

import java.util.Arrays;
import java.util.stream.IntStream;

/** Finds the length of a season by autocorrelation. */
public final class Seasonality {
    /** The period of a series without a season. */
    public static final int NONE = 1;
    private static final int RECENT = 4_096;
    private static final double WEAKEST_PEAK = 0.3;

    private Seasonality() {}

    /** The period of the strongest season that the recent values show at least three times. */
    public static int period(double[] series) {
        var recent = Arrays.copyOfRange(series, Math.max(0, series.length - RECENT), series.length);
        var rest = Decomposition.fit(recent, NONE).remainder(recent);
        int longest = rest.length / 3;
        var correlation = new double[longest + 2];
        Arrays.setAll(correlation, lag -> product(rest, lag));
        // White noise stays within a few 1 / sqrt(n).
        double least = Math.max(WEAKEST_PEAK, Math.min(0.55, 3.5 / Math.sqrt(rest.length))) * correlation[0];
        int best = NONE;
        double valley = correlation[0];
        for (int lag = 2; lag <= longest; lag++) {
            valley = Math.min(valley, correlation[lag - 1]);
            if (correlation[lag] > least + Math.max(0, valley) && correlation[lag] >= correlation[lag + 1]
                    && (best == NONE || correlation[lag] > correlation[best])) {
                best = lag;
            }
        }
        // Longer lags have fewer pairs. That prefers a season to its multiples, but moves a broad peak forward.
        while (best != NONE && best < longest && mismatch(rest, best + 1) < mismatch(rest, best)) {
            best++;
        }
        return best;
    }

    private static double product(double[] values, int lag) {
        double sum = 0;
        for (int at = lag; at < values.length; at++) {
            sum += values[at] * values[at - lag];
        }
        return sum;
    }

    /** The variance of the differences over that lag. */
    private static double mismatch(double[] values, int lag) {
        var differences = IntStream.range(lag, values.length)
                .mapToDouble(at -> values[at] - values[at - lag])
                .toArray();
        double mean = Arrays.stream(differences).average().orElse(0);
        return product(differences, 0) / differences.length - mean * mean;
    }
}
