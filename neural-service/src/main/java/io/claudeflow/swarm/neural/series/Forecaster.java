package io.claudeflow.swarm.neural.series;

import io.claudeflow.swarm.neural.inference.Predictor;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Forecasts with quantiles, from any model that gives single values. The model also forecasts earlier parts of the same series; its errors
 * there are the width of the bands (split conformal prediction: Lei et al., 2018). They also decide whether it gets the series as it is,
 * or without trend and season; and if the last value beats both, as for a random walk, that is the forecast.
 */
public final class Forecaster {
    public static final int SHORTEST = 8;
    private static final int BACKTESTS = 128;
    private static final int FEWEST_ERRORS = 8;
    private static final int FEWEST_CYCLES = 8;
    private static final Decomposition NOTHING = new Decomposition(0, new double[1]);

    private final Predictor model;
    private final double[] series;
    private final int horizon;
    private final int period;
    /** Where forecasts begin, in descending order; the first one is the end of the series. */
    private final int[] origins;

    public Forecaster(Predictor model, double[] series, int horizon) {
        this.model = model;
        this.series = series;
        this.horizon = horizon;
        period = Seasonality.period(series);
        int span = series.length - Math.max(2 * period, series.length / 3);
        int backtests = Math.min(BACKTESTS, span);
        origins = IntStream.rangeClosed(0, backtests).map(n -> series.length - n * span / backtests).toArray();
    }

    /** The values of each level. They are not negative if the series never was. */
    public Map<Double, float[]> quantiles(double[] levels) {
        var forecasts = Collections.min(List.of(forecasts(false), forecasts(true), lastValues()),
                Comparator.comparingDouble(this::squaredError));
        double floor = Arrays.stream(series).allMatch(value -> value >= 0) ? 0 : Double.NEGATIVE_INFINITY;
        var quantiles = new TreeMap<Double, float[]>();
        var errors = errors(forecasts, 0).sorted().toArray();
        int measured = 0;
        for (int step = 0; step < horizon; step++) {
            var own = errors(forecasts, step).sorted().toArray();
            if (own.length >= Math.max(FEWEST_ERRORS, origins.length / 4)) {
                errors = own;
                measured = step;
            }
            // Beyond what the series can show, errors grow as those of a random walk.
            double growth = Math.sqrt((step + 1.0) / (measured + 1));
            for (double level : levels) {
                int rank = Math.clamp((long) Math.ceil((errors.length + 1) * Math.abs(2 * level - 1)), 1,
                        errors.length);
                double value = forecasts[0][step] + Math.signum(level - 0.5) * errors[rank - 1] * growth;
                quantiles.computeIfAbsent(level, _ -> new float[horizon])[step] = (float) Math.max(floor, value);
            }
        }
        return quantiles;
    }

    /** One for each origin, from the values before it only. */
    private float[][] forecasts(boolean decompose) {
        int cycles = Math.max(FEWEST_CYCLES, Math.ceilDiv(model.inputs(), period));
        var parts = Arrays.stream(origins)
                .mapToObj(origin -> decompose
                        ? Decomposition.fit(series, origin, period, Math.min(cycles, origin / period))
                        : NOTHING)
                .toList();
        var forecasts = new float[origins.length][];
        Autoregression.forecast(model, origins.length, n -> {
            var window = Autoregression.window(series, origins[n], model.inputs());
            for (int at = 0; decompose && at < window.length; at++) {
                int index = origins[n] - window.length + at;
                window[at] = index < 0 ? 0 : (float) (series[index] - parts.get(n).at(index));
            }
            return window;
        }, horizon, (forecast, n) -> {
            for (int step = 0; step < horizon; step++) {
                forecast[step] += (float) parts.get(n).at(origins[n] + step);
            }
            forecasts[n] = forecast;
        });
        return forecasts;
    }

    private float[][] lastValues() {
        var forecasts = new float[origins.length][horizon];
        IntStream.range(0, origins.length).forEach(n -> Arrays.fill(forecasts[n], (float) series[origins[n] - 1]));
        return forecasts;
    }

    private double squaredError(float[][] forecasts) {
        return IntStream.range(0, horizon)
                .mapToDouble(step -> errors(forecasts, step).map(error -> error * error).sum())
                .sum();
    }

    /** The known absolute errors at that step. */
    private DoubleStream errors(float[][] forecasts, int step) {
        return IntStream.range(0, origins.length)
                .filter(n -> origins[n] + step < series.length)
                .mapToDouble(n -> Math.abs(series[origins[n] + step] - forecasts[n][step]));
    }
}
