package io.claudeflow.swarm.neural.series;

import java.util.ArrayList;
import java.util.List;

/** Finds where level or trend change: binary segmentation into straight lines (Truong et al., 2020, section 5.2.2). */
final class ChangePoints {
    private static final int MIN_SEGMENT_LENGTH = 8;
    private static final int DEPTH = 4;
    /** The cost of a split, in multiples of log n. It is twice that of the Bayesian information criterion for place, level and slope. */
    private static final double PENALTY = 6;
    /** A split has to explain this share of all variation, because in a long series even tiny changes are significant. */
    private static final double MIN_GAIN = 0.05;

    private final double[] sums;
    private final double[] moments;
    private final double[] squares;

    private ChangePoints(double[] series) {
        sums = new double[series.length + 1];
        moments = sums.clone();
        squares = sums.clone();
        for (int at = 0; at < series.length; at++) {
            sums[at + 1] = sums[at] + series[at];
            moments[at + 1] = moments[at] + at * series[at];
            squares[at + 1] = squares[at] + series[at] * series[at];
        }
    }

    /** The first index after each change, ascending; at most 15. */
    static List<Integer> find(double[] series) {
        var found = new ArrayList<Integer>();
        new ChangePoints(series).split(0, series.length, DEPTH, found);
        return found;
    }

    private void split(int from, int to, int depth, List<Integer> found) {
        double whole = cost(from, to);
        double least = whole;
        int best = from;
        for (int at = from + MIN_SEGMENT_LENGTH; depth > 0 && at <= to - MIN_SEGMENT_LENGTH; at++) {
            double parts = cost(from, at) + cost(at, to);
            if (parts < least) {
                least = parts;
                best = at;
            }
        }
        int all = sums.length - 1;
        if (whole - least > MIN_GAIN * cost(0, all)
                && (to - from) * Math.log(whole / least) > PENALTY * Math.log(all)) {
            split(from, best, depth - 1, found);
            found.add(best);
            split(best, to, depth - 1, found);
        }
    }

    /** The squared error of the best line through a segment. */
    private double cost(int from, int to) {
        double n = to - from;
        double sum = sums[to] - sums[from];
        double covariance = moments[to] - moments[from] - sum * (from + to - 1) / 2;
        return Math.max(0,
                squares[to] - squares[from] - sum * sum / n - covariance * covariance * 12 / (n * (n * n - 1)));
    }
}
