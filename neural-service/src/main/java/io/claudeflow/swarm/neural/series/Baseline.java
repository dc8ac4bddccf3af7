package io.claudeflow.swarm.neural.series;

import java.util.Arrays;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** What a series' season, trend and level let one expect of each value. All parts are medians, so that anomalies do not move them. */
final class Baseline {
    /** A value's season is that of this many cycles before it. The first cycles use later ones too. */
    private static final int CYCLES = 10;
    private static final int MIN_CYCLES = 3;
    /** Days often form weeks. */
    private static final int WEEK = 7;
    /** The window of the level by which baselines are compared. */
    private static final int COMPARED = 48;
    /** A more complex baseline has to reduce the error to this share. */
    private static final double BETTER = 0.95;

    private final double[] series;
    private final boolean multiplied;
    private final double slope;
    private final double[] season;
    /** The series without season and trend. */
    private final double[] rest;

    /** @param multiplied whether the season is a factor, and so grows with the level */
    private Baseline(double[] series, int period, boolean multiplied) {
        this.series = series;
        this.multiplied = multiplied;
        int lag = period * Math.ceilDiv(series.length, 8 * period);
        slope = Outliers.median(
                IntStream.range(lag, series.length).mapToDouble(at -> (series[at] - series[at - lag]) / lag).toArray());
        season = period == Seasonality.NONE ? new double[series.length] : season(period);
        rest = each(at -> without(series[at], season[at]) - slope * at);
    }

    /** The one that fits best: without a season, with that period or a week of it, added or multiplied. */
    static Baseline of(double[] series, int period) {
        var best = new Baseline(series, Seasonality.NONE, false);
        for (int length : new int[]{period, WEEK * period}) {
            if (period != Seasonality.NONE && series.length >= MIN_CYCLES * length) {
                best = best.or(new Baseline(series, length, false)).or(new Baseline(series, length, true));
            }
        }
        return best;
    }

    /** Factors near 0 would turn noise into a level. */
    private Baseline or(Baseline other) {
        boolean usable = !other.multiplied
                || Arrays.stream(other.season).allMatch(factor -> factor > 0.1 && Double.isFinite(factor));
        return usable && error(other.expected(COMPARED)) < BETTER * error(expected(COMPARED)) ? other : this;
    }

    /** The sum of the distances from the series. */
    double error(double[] expected) {
        return Arrays.stream(each(at -> Math.abs(series[at] - expected[at]))).sum();
    }

    /** The level is the median of that many values before each one. The first values share the first level. */
    double[] expected(int longestWindow) {
        int window = Math.min(longestWindow, Math.max(Forecaster.MIN_SERIES_LENGTH, series.length / 4));
        return each(at -> {
            int end = Math.max(at, window);
            double level = Outliers.median(rest, end - window, end) + slope * at;
            return multiplied ? level * season[at] : level + season[at];
        });
    }

    private double[] season(int period) {
        var usual = Outliers.removed(series, period);
        var sums = new double[series.length + 1];
        for (int at = 0; at < series.length; at++) {
            sums[at + 1] = sums[at] + usual[at];
        }
        var own = each(at -> {
            int from = Math.clamp(at - period / 2, 0, series.length - period);
            return without(usual[at],
                    (sums[from + period] - sums[from]) / period + slope * (at - from - (period - 1) / 2.0));
        });
        return each(at -> Outliers.median(IntStream.rangeClosed(0, CYCLES)
                .map(cycle -> Math.max(at % period, at - CYCLES * period) + cycle * period)
                .filter(other -> other != at && other < own.length)
                .mapToDouble(other -> own[other])
                .toArray()));
    }

    private double without(double value, double part) {
        return multiplied ? value / part : value - part;
    }

    private double[] each(IntToDoubleFunction value) {
        return IntStream.range(0, series.length).mapToDouble(value).toArray();
    }
}
