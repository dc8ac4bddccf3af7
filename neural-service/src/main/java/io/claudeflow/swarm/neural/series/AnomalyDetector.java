package io.claudeflow.swarm.neural.series;

import io.claudeflow.swarm.mesh.neural.NeuralReply.Anomaly;
import io.claudeflow.swarm.neural.inference.Predictor;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Reports where a series leaves its {@link Baseline}, suddenly or for some time, and where it is stuck. */
final class AnomalyDetector {
    /** Each value is compared with the level of this many values before it. */
    private static final int RECENT = 12;
    /** The mean of {@link #SPAN} values is compared with the level of this many, which shows small but lasting changes. */
    private static final int LONG_WINDOW = 288;
    private static final int SPAN = 8;
    /** The model's forecasts replace the recent level if they reduce the error to this share. */
    private static final double BETTER = 0.5;
    /** An anomaly is over after this many steps below half the limit. */
    private static final int QUIET = 24;
    /** A series without noise is judged as if it had this share of its own variation as noise. */
    private static final double MIN_NOISE = 0.01;
    /** The relative precision of a model that computes with 32 bits. */
    private static final double ROUNDING = 1e-6;

    private AnomalyDetector() {}

    /** @param sensitivity all limits are divided by it */
    static List<Anomaly> find(Predictor model, double[] series, int period, double sensitivity) {
        var baseline = Baseline.of(series, period);
        var recent = recent(model, series, baseline);
        var usual = baseline.expected(LONG_WINDOW);
        double least = MIN_NOISE
                * ResidualScore.deviation(Decomposition.fit(usual, Seasonality.NONE).remainder(usual))
                + ROUNDING * Math.abs(Outliers.median(series)) + Float.MIN_NORMAL;
        var sudden = ResidualScore.of(residuals(series, recent, 1), SPAN, least);
        var lasting = ResidualScore.of(residuals(series, usual, SPAN), SPAN + QUIET, least);
        var stuck = StuckValues.excess(series);

        var anomalies = new ArrayList<Anomaly>();
        int last = -LONG_WINDOW;
        double strongest = 0;
        for (int at = 0; at < series.length; at++) {
            boolean returned = at - last < LONG_WINDOW / 2
                    && Math.abs(series[at] - usual[at]) < Math.abs(series[at] - recent[at]) / 2;
            boolean repeated = at > 0 && series[at] == series[at - 1] && last == at - 1;
            double jump = returned ? 0 : sensitivity * sudden[at];
            double excess = Math.max(jump, sensitivity * Math.max(lasting[at], stuck[at]));
            boolean open = at - last <= QUIET;
            boolean again = open && !repeated && jump > Math.max(1, ResidualScore.ALIKE * strongest)
                    && sudden[at - 1] < sudden[at] / 2;
            if (again || !open && excess > 1) {
                anomalies.add(new Anomaly(at, series[at], jump > 1 ? recent[at] : usual[at], excess / (1 + excess)));
            }
            strongest = open ? Math.max(strongest, jump) : jump;
            if (excess > 1 || repeated && stuck[anomalies.getLast().index()] > 0
                    || open && excess > Math.max(1, sensitivity) / 2) {
                last = at;
            }
        }
        return anomalies;
    }

    private static double[] recent(Predictor model, double[] series, Baseline baseline) {
        var level = baseline.expected(RECENT);
        var forecasts = level.clone();
        int first = Math.min(model.inputs(), series.length);
        Autoregression.forecast(model, series.length - first, at -> Autoregression.window(series, first + at, first), 1,
                (next, at) -> forecasts[first + at] = next[0]);
        if (baseline.error(forecasts) < BETTER * baseline.error(level)) {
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
