package io.claudeflow.swarm.neural.series;

import io.claudeflow.swarm.mesh.neural.NeuralReply.Anomaly;
import io.claudeflow.swarm.neural.inference.Predictor;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Reports where a series leaves its {@link Baseline}, suddenly or for some time, and where it is stuck. */
final class AnomalyDetector {
    /** Each value is compared with the level of this many values before it. */
    private static final int SHORT_WINDOW = 12;
    /** The mean of {@link #MEAN_WINDOW} values is compared with the level of this many values, which reveals small but lasting changes. */
    private static final int LONG_WINDOW = 288;
    private static final int MEAN_WINDOW = 8;
    /** The model's forecasts replace the recent level if their error is less than this fraction of the level's error. */
    private static final double MAX_FORECAST_ERROR_RATIO = 0.5;
    /** An anomaly is over after this many steps below half the limit. */
    private static final int QUIET_STEPS = 24;
    /** A series without noise is scored as if its noise were this fraction of its own variation. */
    private static final double MIN_NOISE_RATIO = 0.01;
    /** The relative precision of a model that computes with 32 bits. */
    private static final double FLOAT_PRECISION = 1e-6;

    private AnomalyDetector() {}

    /** @param sensitivity the factor by which all limits are divided, so that a higher value reports more anomalies */
    static List<Anomaly> find(Predictor model, double[] series, int period, double sensitivity) {
        var baseline = Baseline.of(series, period);
        var recent = shortTermExpected(model, series, baseline);
        var usual = baseline.expected(LONG_WINDOW);
        double minDeviation = MIN_NOISE_RATIO
                * ResidualScore.deviation(Decomposition.fit(usual, Seasonality.NONE).remainder(usual))
                + FLOAT_PRECISION * Math.abs(Outliers.median(series)) + Float.MIN_NORMAL;
        var sudden = ResidualScore.of(residuals(series, recent, 1), MEAN_WINDOW, minDeviation);
        var lasting = ResidualScore.of(residuals(series, usual, MEAN_WINDOW), MEAN_WINDOW + QUIET_STEPS, minDeviation);
        var stuck = StuckValues.excess(series);

        var anomalies = new ArrayList<Anomaly>();
        int lastAnomalousIndex = -LONG_WINDOW;
        double strongestJump = 0;
        for (int at = 0; at < series.length; at++) {
            boolean backToUsual = at - lastAnomalousIndex < LONG_WINDOW / 2
                    && Math.abs(series[at] - usual[at]) < Math.abs(series[at] - recent[at]) / 2;
            boolean repeated = at > 0 && series[at] == series[at - 1] && lastAnomalousIndex == at - 1;
            double jump = backToUsual ? 0 : sensitivity * sudden[at];
            double excess = Math.max(jump, sensitivity * Math.max(lasting[at], stuck[at]));
            boolean inAnomaly = at - lastAnomalousIndex <= QUIET_STEPS;
            boolean newJump = inAnomaly && !repeated && jump > Math.max(1, ResidualScore.ALIKE * strongestJump)
                    && sudden[at - 1] < sudden[at] / 2;
            if (newJump || !inAnomaly && excess > 1) {
                anomalies.add(new Anomaly(at, series[at], jump > 1 ? recent[at] : usual[at], excess / (1 + excess)));
            }
            strongestJump = inAnomaly ? Math.max(strongestJump, jump) : jump;
            if (excess > 1 || repeated && stuck[anomalies.getLast().index()] > 0
                    || inAnomaly && excess > Math.max(1, sensitivity) / 2) {
                lastAnomalousIndex = at;
            }
        }
        return anomalies;
    }

    private static double[] shortTermExpected(Predictor model, double[] series, Baseline baseline) {
        var level = baseline.expected(SHORT_WINDOW);
        var forecasts = level.clone();
        int first = Math.min(model.inputs(), series.length);
        Autoregression.forecast(model, series.length - first, at -> Autoregression.window(series, first + at, first), 1,
                (next, at) -> forecasts[first + at] = next[0]);
        if (baseline.error(forecasts) < MAX_FORECAST_ERROR_RATIO * baseline.error(level)) {
            // The model cannot judge the values of its first window.
            System.arraycopy(series, 0, forecasts, 0, first);
            return forecasts;
        }
        return level;
    }

    /** The mean residual of the span that ends at each value. */
    private static double[] residuals(double[] series, double[] expected, int span) {
        return IntStream.range(0, series.length)
                .mapToDouble(end -> IntStream.rangeClosed(Math.max(0, end + 1 - span), end)
                        .mapToDouble(at -> series[at] - expected[at])
                        .sum() / span)
                .toArray();
    }
}
