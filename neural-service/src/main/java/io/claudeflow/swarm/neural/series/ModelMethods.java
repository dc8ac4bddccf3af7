package io.claudeflow.swarm.neural.series;

import io.claudeflow.swarm.neural.inference.Predictor;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Forecasts with a model, which gets the series as it is, and also without spikes, trend and season.
 *
 * @param series the raw series without spikes
 */
record ModelMethods(Predictor model, double[] raw, double[] series, int period, int horizon) {
    /** Trend and season are fitted to at least this many seasons, if the series has them. */
    private static final int MIN_CYCLES = 8;

    /** The forecasts from each origin, by the name of their method. */
    Map<String, double[][]> forecasts(int[] origins) {
        var forecasts = new LinkedHashMap<String, double[][]>();
        var nothing = new Decomposition(0, new double[1]);
        forecasts.put("model", forecasts(raw, origins, _ -> nothing));
        int cycles = Math.max(MIN_CYCLES, Math.ceilDiv(model.inputs(), period));
        if (origins[origins.length - 1] >= 2 * period) {
            forecasts.put("model-decomposed",
                    forecasts(series, origins,
                            origin -> Decomposition.fit(series, origin, period, Math.min(cycles, origin / period))));
        }
        return forecasts;
    }

    /** The model forecasts what each origin's decomposition leaves unexplained. */
    private double[][] forecasts(double[] values, int[] origins, IntFunction<Decomposition> decomposition) {
        var parts = IntStream.of(origins).mapToObj(decomposition).toList();
        var forecasts = new double[origins.length][horizon];
        Autoregression.forecast(model, origins.length, n -> {
            var window = new float[model.inputs()];
            for (int at = 0; at < window.length; at++) {
                int index = Math.max(0, origins[n] - window.length + at);
                window[at] = (float) (values[index] - parts.get(n).at(index));
            }
            return window;
        }, horizon, (rest, n) -> Arrays.setAll(forecasts[n], step -> rest[step] + parts.get(n).at(origins[n] + step)));
        return forecasts;
    }
}
