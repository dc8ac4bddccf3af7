package io.claudeflow.swarm.neural.series;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The methods of forecasting that need no model (Hyndman and Athanasopoulos, 2021, section 5.2). Each uses only the values before its
 * origin.
 *
 * @param raw the series as it was given. The naive forecast repeats its last value even if that looks like a spike, because it may last
 * @param series the same without spikes
 */
record SimpleMethods(double[] raw, double[] series, int period, int horizon) {
    /** The number of values whose median is the recent level. */
    private static final int RECENT = 24;
    /** The number of values whose median is the level of a long time. */
    private static final int LONG_WINDOW = 500;
    /** A burst has faded if the recent level is this many times as far from the long-term level as the last value is. */
    private static final double BURST = 2;
    /** The number of seasons whose median is the usual profile. */
    private static final int CYCLES = 7;
    /** The number of seasons from which a growing one is continued. */
    private static final int GROWING_CYCLES = 3;
    /** Growth is continued only if the slopes of the series' two halves differ by less than this factor, in logarithms. */
    private static final double STEADY = 1.5;
    /** The largest logarithm of a growth, which keeps forecasts finite. */
    private static final double MAX_GROWTH = 20;

    /** The forecasts from each origin, by the name of their method. */
    Map<String, double[][]> forecasts(int[] origins) {
        var methods = new LinkedHashMap<String, IntFunction<double[]>>();
        methods.put(Ensemble.NAIVE, origin -> constant(raw[origin - 1]));
        methods.put("drift", this::drift);
        methods.put("recent-median", origin -> constant(recentLevel(origin)));
        if (series.length > 2 * RECENT) {
            methods.put("median", origin -> constant(level(origin, LONG_WINDOW)));
        }
        if (growsSteadily()) {
            methods.put("growth", this::growth);
        }
        if (period != Seasonality.NONE) {
            methods.put(Ensemble.SEASONAL_NAIVE, origin -> seasonalMedian(origin, 1));
        }
        if (period != Seasonality.NONE && series.length >= 3 * period) {
            methods.put("seasonal-median", origin -> seasonalMedian(origin, CYCLES));
            methods.put("seasonal-change", this::seasonalChange);
            if (Arrays.stream(series).allMatch(value -> value > 0)) {
                methods.put("seasonal-growth", this::seasonalGrowth);
            }
        }
        var forecasts = new LinkedHashMap<String, double[][]>();
        methods.forEach(
                (name, method) -> forecasts.put(name, IntStream.of(origins).mapToObj(method).toArray(double[][]::new)));
        return forecasts;
    }

    private double[] constant(double value) {
        return steps(_ -> value);
    }

    private double level(int origin, int values) {
        return Outliers.median(series, Math.max(0, origin - values), origin);
    }

    /** After a burst that has already faded, the median of the recent values is too high. The last value then takes its place. */
    private double recentLevel(int origin) {
        double recent = level(origin, RECENT);
        double last = raw[origin - 1];
        double usual = level(origin, LONG_WINDOW);
        return Math.abs(recent - usual) > BURST * Math.abs(last - usual) ? last : recent;
    }

    private double[] drift(int origin) {
        double slope = (series[origin - 1] - series[0]) / (origin - 1);
        return steps(step -> series[origin - 1] + slope * (step + 1));
    }

    private boolean growsSteadily() {
        double middle = series[series.length / 2];
        double ratio = Math.log(series[series.length - 1] / middle) / Math.log(middle / series[0]);
        return Arrays.stream(series).allMatch(value -> value > 0) && ratio < STEADY && ratio > 1 / STEADY;
    }

    /** Drift in the logarithm of the series. */
    private double[] growth(int origin) {
        double rate = Math.log(series[origin - 1] / series[0]) / (origin - 1);
        return steps(step -> series[origin - 1] * Math.exp(Math.min(MAX_GROWTH, rate * (step + 1))));
    }

    private double[] seasonalMedian(int origin, int cycles) {
        return steps(step -> usual(origin, step, cycles));
    }

    /** Continues the last value with the changes that are usual at that time of the season. */
    private double[] seasonalChange(int origin) {
        double offset = series[origin - 1] - usual(origin, period - 1, CYCLES);
        return steps(step -> usual(origin, step, CYCLES) + offset);
    }

    /** A season that grows with the level: the line through the means of the last seasons, times the usual ratio to that line. */
    private double[] seasonalGrowth(int origin) {
        int cycles = Math.min(GROWING_CYCLES, origin / period);
        var parts = Decomposition.fit(series, origin, period, cycles);
        double start = Arrays.stream(parts.profile()).average().orElseThrow();
        IntToDoubleFunction line = at -> start + parts.slope() * at;
        if (Math.min(line.applyAsDouble(origin - cycles * period), line.applyAsDouble(origin + horizon)) <= 0) {
            return seasonalMedian(origin, 1);
        }
        return steps(step -> line.applyAsDouble(origin + step) * Outliers.median(IntStream.rangeClosed(1, cycles)
                .map(back -> origin + step % period - back * period)
                .mapToDouble(at -> series[at] / line.applyAsDouble(at))
                .toArray()));
    }

    /** The median of the last values at the same place in the season as that step. The first season has only the last value. */
    private double usual(int origin, int step, int cycles) {
        var values = IntStream.iterate(origin - period + step % period, at -> at >= 0, at -> at - period)
                .limit(cycles)
                .mapToDouble(at -> series[at])
                .toArray();
        return values.length == 0 ? series[origin - 1] : Outliers.median(values, 0, values.length);
    }

    private double[] steps(IntToDoubleFunction value) {
        return IntStream.range(0, horizon).mapToDouble(value).toArray();
    }
}
