package io.claudeflow.swarm.neural.series;

import java.util.Arrays;
import java.util.stream.IntStream;

/** Finds the length of a season by autocorrelation. */
final class Seasonality {
    /** The period of a series without a season. */
    static final int NONE = 1;
    /** Only this many of the newest values are searched, because the time grows with their square. */
    private static final int RECENT = 4_096;
    /** A season raises the correlation by at least this much above its lowest value at shorter lags. */
    private static final double WEAKEST_PEAK = 0.3;
    /** The correlation of white noise stays within this many standard errors, up to {@link #CERTAIN_PEAK}. */
    private static final double NOISE = 3.5;
    private static final double CERTAIN_PEAK = 0.55;
    /** Two bursts look like a season, so a third cycle has to have begun. */
    private static final double MIN_CYCLES = 2.25;
    /** A season that is seen only twice has to repeat this exactly: the share of the variance that it may leave unexplained. */
    private static final double EXACT = 0.1;
    /** The most common season: a day of hourly values. It is the only one that is tried on a series of less than two seasons. */
    private static final int DAY = 24;
    /** The second day needs this many values. */
    private static final int MIN_PAIRS = 4;
    /** Its distance from the first day is at most this share of the mean distance at the shorter lags. */
    private static final double ALIKE = 0.6;
    /** A burst is this many times as far from the median as three quarters of the values are. */
    private static final double BURST = 6;

    private Seasonality() {}

    /** The period of the strongest season. Spikes are ignored, unless the season consists of nothing else. */
    static int period(double[] series) {
        int period = strongest(Outliers.removed(series, NONE));
        if (period == NONE) {
            period = strongest(series);
        }
        return period == NONE && beginsSecondDay(series) ? DAY : period;
    }

    private static int strongest(double[] series) {
        var recent = Arrays.copyOfRange(series, Math.max(0, series.length - RECENT), series.length);
        var rest = Decomposition.fit(recent, NONE).remainder(recent);
        int period = seenThreeTimes(rest);
        return period == NONE ? seenTwice(rest) : period;
    }

    private static int seenThreeTimes(double[] rest) {
        int longest = rest.length / 3;
        var correlation = new double[longest + 2];
        Arrays.setAll(correlation, lag -> product(rest, lag));
        double least = Math.clamp(NOISE / Math.sqrt(rest.length), WEAKEST_PEAK, CERTAIN_PEAK) * correlation[0];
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

    private static int seenTwice(double[] rest) {
        double least = Math.min(EXACT * product(rest, 0) / rest.length, mismatch(rest, 1));
        int best = NONE;
        for (int lag = Math.max(2, rest.length / 3); lag <= rest.length / MIN_CYCLES; lag++) {
            double mismatch = mismatch(rest, lag);
            if (mismatch < least) {
                least = mismatch;
                best = lag;
            }
        }
        return best;
    }

    /** Whether a short series begins its second day as it began the first. A burst rules that out, because it would be repeated. */
    private static boolean beginsSecondDay(double[] series) {
        if (series.length < DAY + MIN_PAIRS || series.length >= MIN_CYCLES * DAY || hasBurst(series)) {
            return false;
        }
        double shorter = IntStream.range(1, DAY).mapToDouble(lag -> distance(series, lag)).average().orElseThrow();
        return distance(series, DAY) < ALIKE * shorter;
    }

    private static boolean hasBurst(double[] series) {
        double median = Outliers.median(series, 0, series.length);
        var distances = Arrays.stream(series).map(value -> Math.abs(value - median)).sorted().toArray();
        return distances[distances.length - 1] > BURST * distances[distances.length * 3 / 4];
    }

    /** The mean distance of the values after the first day from those that lie that lag before them. */
    private static double distance(double[] series, int lag) {
        return IntStream.range(DAY, series.length)
                .mapToDouble(at -> Math.abs(series[at] - series[at - lag]))
                .average()
                .orElseThrow();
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
