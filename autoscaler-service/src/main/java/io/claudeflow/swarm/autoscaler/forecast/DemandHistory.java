package io.claudeflow.swarm.autoscaler.forecast;

import java.util.DoubleSummaryStatistics;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The demand and the arrivals of each second of the last 36 hours, and the features from which a regression forecasts. */
final class DemandHistory {
    /** How many seconds the features look back. */
    static final int LOOKBACK = 300;
    /** The number of seconds that are kept. It is more than the longest season, which is a day. */
    static final int KEPT = 1 << 17;
    /** Peaks are those of means over this many seconds, because a shorter peak makes no step late. */
    private static final int SMOOTHING = 10;
    private static final int MINUTE = 60;
    /** The seconds over which the current level is averaged. */
    private static final int RECENT = 15;
    /** The periods, in seconds, over which demand and arrivals are averaged. Each is about twice the previous one. */
    private static final int[] DEMAND_PERIODS = {1, 5, 15, 30, MINUTE, 2 * MINUTE, LOOKBACK};
    private static final int[] ARRIVAL_PERIODS = {5, 15, 30, MINUTE};
    /** A season repeats only roughly, so the features look this many seconds around the same time of the last one. */
    private static final int SLACK = 30;
    /** The last season is scaled to today's level, but at most by this factor. */
    private static final double MAX_SCALE_FACTOR = 3;
    /** Keeps a quotient or a root of an idle period finite. */
    private static final double TINY = 0.01;
    /** {@link #needed} examines a horizon at this many points, which bounds its time. */
    private static final int POINTS = 32;

    /** Rings with the sum over all seconds before each one. */
    private final double[] demand = new double[KEPT];
    private final double[] arrivals = new double[KEPT];
    private int now;

    void add(double steps, double arrived) {
        demand[(now + 1) % KEPT] = demand[now % KEPT] + steps;
        arrivals[(now + 1) % KEPT] = arrivals[now % KEPT] + arrived;
        now++;
    }

    int now() {
        return now;
    }

    int oldest() {
        return Math.max(0, now - KEPT + 1);
    }

    /** The mean demand in that number of seconds before {@code end}. */
    double mean(int end, int seconds) {
        return sum(demand, end - seconds, end) / seconds;
    }

    /** The mean number of arrivals per second in the last minute. */
    double arrivalRate() {
        return sum(arrivals, now - MINUTE, now) / MINUTE;
    }

    /** The lowest and the highest smoothed demand in that number of seconds before {@code end}. */
    DoubleSummaryStatistics range(int end, int seconds) {
        var means = new DoubleSummaryStatistics();
        for (int back = 0; back < seconds; back += SMOOTHING) {
            means.accept(mean(end - back, SMOOTHING));
        }
        return means;
    }

    /** The number of slots with which no step of that period would have waited more than a second, if steps could be split freely. */
    double needed(int begin, int horizon) {
        int stride = Math.ceilDiv(horizon, POINTS);
        double most = 0;
        for (int from = begin; from < begin + horizon; from += stride) {
            for (int to = begin + horizon; to > from; to -= stride) {
                most = Math.max(most, sum(demand, from, to) / (to - from + 1));
            }
        }
        return most;
    }

    /** @param season its length in seconds, or 0 if there is none */
    double[] features(int at, int horizon, int season) {
        var features = DoubleStream.builder();
        IntStream.of(DEMAND_PERIODS).forEach(seconds -> features.add(mean(at, seconds)));
        IntStream.of(ARRIVAL_PERIODS).forEach(seconds -> features.add(sum(arrivals, at - seconds, at) / seconds));
        var minute = range(at, MINUTE);
        // The root is there because random arrivals vary with the root of their mean.
        features.add(minute.getMax())
                .add(minute.getMin())
                .add(range(at, LOOKBACK).getMax())
                .add(Math.sqrt(mean(at, RECENT) + TINY));
        if (season >= horizon + SLACK) {
            int then = at - season;
            double known = then - 2 * MINUTE >= oldest() ? 1 : 0;
            double ahead = mean(then + horizon + SLACK / 2, SLACK + SMOOTHING);
            double scale = Math.min(MAX_SCALE_FACTOR, mean(at, 2 * MINUTE) / (mean(then, 2 * MINUTE) + TINY));
            DoubleStream
                    .of(1, ahead, ahead * scale, mean(then, MINUTE),
                            range(then + horizon + SLACK, 2 * SLACK + SMOOTHING).getMax())
                    .forEach(value -> features.add(known * value));
        }
        return features.build().toArray();
    }

    private double sum(double[] sums, int from, int to) {
        return sums[Math.max(oldest(), to) % KEPT] - sums[Math.max(oldest(), from) % KEPT];
    }
}
