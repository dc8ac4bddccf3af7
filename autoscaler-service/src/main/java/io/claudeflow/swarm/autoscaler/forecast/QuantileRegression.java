package io.claudeflow.swarm.autoscaler.forecast;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;

/** Linear quantile regression by iteratively reweighted least squares (Hunter and Lange, 2000), on standardised features with a ridge. */
final class QuantileRegression {
    private static final int ROUNDS = 25;
    private static final double RIDGE = 1e-3;

    private final double[] means;
    private final double[] scales;
    private final List<double[]> weights = new ArrayList<>();

    QuantileRegression(double[][] features, double[] targets) {
        means = new double[features[0].length];
        scales = new double[means.length];
        Arrays.setAll(means, column -> Stream.of(features).mapToDouble(row -> row[column]).sum() / features.length);
        Arrays.setAll(scales,
                column -> Math.max(0.01, deviation(Stream.of(features).mapToDouble(row -> row[column]).toArray())));
        var rows = Stream.of(features).map(this::standardised).toArray(double[][]::new);
        double spread = deviation(targets) + 1e-9;
        var fitted = new double[means.length + 1];
        for (double level : Quantiles.LEVELS) {
            for (int round = 0; round < ROUNDS; round++) {
                fitted = improved(fitted, rows, targets, level, spread);
            }
            weights.add(fitted);
        }
    }

    Quantiles predict(double[] features) {
        var row = standardised(features);
        return Quantiles.rising(weights.stream().mapToDouble(fitted -> dot(fitted, row)).toArray());
    }

    private static double[] improved(double[] fitted, double[][] rows, double[] targets, double level, double spread) {
        var left = new double[fitted.length][fitted.length];
        var right = new double[fitted.length];
        for (int n = 0; n < rows.length; n++) {
            var row = rows[n];
            double weight = 1 / (0.005 * spread + 1e-3 + Math.abs(targets[n] - dot(fitted, row)));
            for (int i = 0; i < row.length; i++) {
                right[i] += row[i] * (weight * targets[n] + 2 * level - 1);
                var sums = left[i];
                double weighted = weight * row[i];
                for (int j = 0; j <= i; j++) {
                    sums[j] += weighted * row[j];
                }
            }
        }
        for (int i = 1; i < fitted.length; i++) {
            left[i][i] += RIDGE * rows.length / spread;
        }
        var matrix = new DMatrixRMaj(left);
        CommonOps_DDRM.symmLowerToFull(matrix);
        var solution = new DMatrixRMaj(fitted.length, 1);
        return CommonOps_DDRM.solveSPD(matrix, new DMatrixRMaj(right), solution) ? solution.data : fitted;
    }

    /** With a 1 in front. */
    private double[] standardised(double[] features) {
        var row = new double[features.length + 1];
        Arrays.setAll(row, at -> at == 0 ? 1 : (features[at - 1] - means[at - 1]) / scales[at - 1]);
        return row;
    }

    private static double dot(double[] one, double[] other) {
        double sum = 0;
        for (int at = 0; at < one.length; at++) {
            sum += one[at] * other[at];
        }
        return sum;
    }

    private static double deviation(double[] values) {
        double mean = Arrays.stream(values).sum() / values.length;
        return Math.sqrt(Arrays.stream(values).map(value -> (value - mean) * (value - mean)).sum() / values.length);
    }
}
