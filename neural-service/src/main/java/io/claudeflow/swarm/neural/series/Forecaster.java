package io.claudeflow.swarm.neural.series;

import io.claudeflow.swarm.neural.inference.Predictor;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Forecasts a series with quantiles. Simple methods and a model each forecast earlier parts of the series too. Their errors there decide
 * how they are combined, and how wide the bands are.
 */
public final class Forecaster {
    public static final int MIN_SERIES_LENGTH = 8;
    /** The most earlier forecasts that are made. */
    private static final int BACKTESTS = 128;
    /** The earlier forecasts reach back this many horizons at most, because older errors say little about the next ones. */
    private static final int HORIZONS = 40;

    private final int horizon;
    private final int period;
    private final double floor;
    private final Ensemble ensemble;
    private final Bands bands;

    /** @param season its length, which is less than that of the series; null to look for one */
    public Forecaster(Predictor model, double[] series, int horizon, @Nullable Integer season) {
        this.horizon = horizon;
        period = season == null ? Seasonality.period(series) : season;
        floor = Arrays.stream(series).allMatch(value -> value >= 0) ? 0 : Double.NEGATIVE_INFINITY;
        var usual = Outliers.removed(series, period);
        var origins = origins(series.length);
        var forecasts = new SimpleMethods(series, usual, period, horizon).forecasts(origins);
        forecasts.putAll(new ModelMethods(model, series, usual, period, horizon).forecasts(origins));
        ensemble = new Ensemble(usual, period, season != null, origins, forecasts);
        bands = new Bands(series, origins, ensemble, horizon);
    }

    /** Where forecasts begin, in descending order. The first one is the end of the series. */
    private int[] origins(int length) {
        int first = Math.max(length >= 3 * period ? 2 * period : period - horizon + 1, length / 4);
        int span = Math.min(length - first, Math.max(BACKTESTS, Math.max(HORIZONS * horizon, 2 * period)));
        int backtests = Math.min(BACKTESTS, span);
        return IntStream.rangeClosed(0, backtests).map(n -> length - n * span / backtests).toArray();
    }

    /** The values of each level. They are not negative if the series never was. */
    public Map<Double, float[]> quantiles(double[] levels) {
        var quantiles = new TreeMap<Double, float[]>();
        for (double level : levels) {
            var values = new float[horizon];
            for (int step = 0; step < horizon; step++) {
                values[step] = (float) Math.max(floor, ensemble.at(0, step) + bands.offset(step, level));
            }
            quantiles.put(level, values);
        }
        return quantiles;
    }

    /** The method with the largest weight. */
    public String method() {
        return Collections.max(weights().entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    /** The share of each method in the median. */
    public Map<String, Double> weights() {
        return ensemble.weights();
    }

    /** The length of the season that was used, or null if there is none. */
    public @Nullable Integer season() {
        return period == Seasonality.NONE ? null : period;
    }
}
