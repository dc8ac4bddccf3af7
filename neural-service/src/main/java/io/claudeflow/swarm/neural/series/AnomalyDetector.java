package io.claudeflow.swarm.neural.series;

import io.claudeflow.swarm.mesh.neural.NeuralReply.Anomaly;
import io.claudeflow.swarm.neural.inference.Predictor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Reports where a series, or the model's error on it, leaves the range that it has kept until then: in one value, or in the mean of 8 or
 * 32. Each value is judged by earlier ones only. No distribution is assumed, because those of machines' metrics have heavy tails.
 */
public final class AnomalyDetector {
    private static final int[] SPANS = {1, 8, 32};
    private static final int FEWEST_EARLIER = 16;
    /** By which share of its width a range may be exceeded. */
    private static final double TOLERANCE = 0.05;
    /** A range of n independent values may be exceeded by this / n more: records are common at first. */
    private static final double EARLY_TOLERANCE = 8;
    /** Within so many steps an excess belongs to the last anomaly, unless it is {@link #STRONGER} times as large. */
    private static final int REST = 48;
    private static final double STRONGER = 3;
    /** The relative precision of a model that computes with 32 bits. */
    private static final double ROUNDING = 1e-4;

    private AnomalyDetector() {}

    public static List<Anomaly> find(Predictor model, double[] series) {
        var expected = new double[series.length];
        Autoregression.forecast(model, series.length, at -> Autoregression.window(series, at, model.inputs()), 1,
                (next, at) -> expected[at] = next[0]);
        var errors = new double[series.length];
        Arrays.setAll(errors, at -> Math.abs(series[at] - expected[at]));
        var excess = new double[series.length];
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

    /** The series with each anomaly and its successor replaced by the median of five values, which leaves steps as they are. */
    public static double[] withoutSpikes(double[] series, List<Anomaly> anomalies) {
        var usual = series.clone();
        for (var anomaly : anomalies) {
            for (int at = anomaly.index(); at <= anomaly.index() + 1 && at < series.length; at++) {
                int end = Math.min(at + 3, series.length);
                usual[at] = Arrays.stream(series, end - 5, end).sorted().toArray()[2];
            }
        }
        return usual;
    }

    /** Raises each excess to that of the signal's moving mean over its earlier range, in tolerances. */
    private static void raise(double[] excess, double[] signal, int span, double[] series) {
        var means = new double[signal.length];
        double lowest = Double.POSITIVE_INFINITY;
        double highest = Double.NEGATIVE_INFINITY;
        for (int at = 0; at < signal.length; at++) {
            for (int back = 0; back < span; back++) {
                means[at] += signal[Math.max(0, at - back)] / span;
            }
            if (at >= span) {
                lowest = Math.min(lowest, means[at - span]);
                highest = Math.max(highest, means[at - span]);
            }
            if (at >= FEWEST_EARLIER + 4 * (span - 1)) {
                double width = Math.max(highest - lowest,
                        ROUNDING * Math.max(Math.abs(series[at]), Math.abs(series[0])) + Float.MIN_NORMAL);
                double beyond = Math.max(means[at] - highest, lowest - means[at]);
                excess[at] = Math.max(excess[at], beyond / width / (TOLERANCE + EARLY_TOLERANCE * span / at));
            }
        }
    }
}
