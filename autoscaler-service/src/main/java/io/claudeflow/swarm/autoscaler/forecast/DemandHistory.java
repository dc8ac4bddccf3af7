package io.claudeflow.swarm.autoscaler.forecast;

import java.util.DoubleSummaryStatistics;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Demand and arrivals of the last 36 hours, and the features of each moment. */
final class DemandHistory {
    /** How far features look back. */
    static final int LOOKBACK = 300;
    private static final int KEPT = 1 << 17;

    /** Rings of the sums over all seconds before each one. */
    private final double[] demand = new double[KEPT];
    private final double[] arrivals = new double[KEPT];
    private int now;

    void add(double steps, int arrived) {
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

    /** The mean demand of so many seconds before {@code end}. */
    double mean(int end, int seconds) {
        return sum(demand, end - seconds, end) / seconds;
    }

    /** Of the means of ten seconds each. */
    DoubleSummaryStatistics range(int end, int seconds) {
        var means = new DoubleSummaryStatistics();
        for (int back = 0; back < seconds; back += 10) {
            means.accept(mean(end - back, 10));
        }
        return means;
    }

    /** The slots with which no step of that period would have waited more than a second, if work were a fluid. */
    double needed(int begin, int horizon) {
        int stride = Math.ceilDiv(horizon, 32);
        double most = 0;
        for (int from = begin; from < begin + horizon; from += stride) {
            for (int to = begin + horizon; to > from; to -= stride) {
                most = Math.max(most, sum(demand, from, to) / (to - from + 1));
            }
        }
        return most;
    }

    /** @param season its length; 0: none */
    double[] features(int at, int horizon, int season) {
        var features = DoubleStream.builder();
        IntStream.of(1, 5, 15, 30, 60, 120, LOOKBACK).forEach(seconds -> features.add(mean(at, seconds)));
        IntStream.of(5, 15, 30, 60).forEach(seconds -> features.add(sum(arrivals, at - seconds, at) / seconds));
        var minute = range(at, 60);
        features.add(minute.getMax())
                .add(minute.getMin())
                .add(range(at, LOOKBACK).getMax())
                .add(Math.sqrt(mean(at, 15) + 0.01));
        if (season >= horizon + 30) {
            int then = at - season;
            double known = then - 120 >= oldest() ? 1 : 0;
            double ahead = mean(then + horizon + 15, 40);
            DoubleStream
                    .of(1, ahead, ahead * Math.min(3, mean(at, 120) / (mean(then, 120) + 0.01)), mean(then, 60),
                            range(then + horizon + 30, 70).getMax())
                    .forEach(value -> features.add(known * value));
        }
        return features.build().toArray();
    }

    private double sum(double[] sums, int from, int to) {
        return sums[Math.max(oldest(), to) % KEPT] - sums[Math.max(oldest(), from) % KEPT];
    }
}
