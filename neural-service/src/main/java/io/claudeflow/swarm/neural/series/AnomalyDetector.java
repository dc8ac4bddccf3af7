package io.claudeflow.swarm.neural.series;

import io.claudeflow.swarm.mesh.neural.NeuralReply.Anomaly;
import io.claudeflow.swarm.neural.inference.Predictor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Reports where a series, or a model's error on it, leaves its {@link UsualRange}, and where the series is stuck. Each value is judged by
 * earlier ones only. No distribution is assumed, because the metrics of machines have heavy tails.
 */
final class AnomalyDetector {
    /** Single values are judged, and the means of this many, which show small but lasting changes. */
    private static final int[] SPANS = {1, 8, 32};
    /** The first values are not judged. */
    private static final int FEWEST_EARLIER = 16;
    /** A range may be exceeded by this share of its width. */
    private static final double TOLERANCE = 0.1;
    /** A range of n independent values may be exceeded by this number divided by n more, because new records are common at first. */
    private static final double EARLY_TOLERANCE = 8;
    /** Within this many steps an excess belongs to the last anomaly, unless it is {@link #STRONGER} times as large. */
    private static final int REST = 48;
    private static final double STRONGER = 3;
    /** The relative precision of a model that computes with 32 bits. */
    private static final double ROUNDING = 1e-4;

    private AnomalyDetector() {}

    static List<Anomaly> find(Predictor model, double[] series) {
        var expected = new double[series.length];
        Autoregression.forecast(model, series.length, at -> Autoregression.window(series, at, model.inputs()), 1,
                (next, at) -> expected[at] = next[0]);
        var errors = new double[series.length];
        Arrays.setAll(errors, at -> Math.abs(series[at] - expected[at]));
        var excess = StuckValues.excess(series);
        for (int span : SPANS) {
            raise(excess, series, span, series);
            raise(excess, errors, span, series);
        }
        var anomalies = new ArrayList<Anomaly>();
        int last = -REST;
        double strongest = 0;
        for (int at = 0; at < series.length; at++) {
            if (excess[at] > 1) {
                strongest = at - last > REST ? 0 : strongest;
                if (excess[at] > STRONGER * strongest) {
                    anomalies.add(new Anomaly(at, series[at], expected[at], excess[at] / (1 + excess[at])));
                }
                strongest = Math.max(strongest, excess[at]);
                last = at;
            }
        }
        return anomalies;
    }

    /** Raises each excess to the distance of the signal's moving mean from its usual range, as a multiple of the tolerance. */
    private static void raise(double[] excess, double[] signal, int span, double[] series) {
        var means = new double[signal.length];
        var range = new UsualRange(span + FEWEST_EARLIER / 2);
        double largest = 0;
        for (int at = 0; at < signal.length; at++) {
            largest = Math.max(largest, Math.abs(series[at]));
            for (int back = 0; back < span; back++) {
                means[at] += signal[Math.max(0, at - back)] / span;
            }
            if (at >= span) {
                range.add(means[at - span]);
            }
            if (at >= FEWEST_EARLIER + 4 * (span - 1)) {
                double width = Math.max(range.highest() - range.lowest(), ROUNDING * largest + Float.MIN_NORMAL);
                double beyond = Math.max(means[at] - range.highest(), range.lowest() - means[at]);
                excess[at] = Math.max(excess[at], beyond / width / (TOLERANCE + EARLY_TOLERANCE * span / at));
            }
        }
    }
}
