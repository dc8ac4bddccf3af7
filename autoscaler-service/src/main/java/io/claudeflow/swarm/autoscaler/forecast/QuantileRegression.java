package io.claudeflow.swarm.autoscaler.forecast;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;

/** Linear quantile regression by iteratively reweighted least squares (Hunter and Lange, 2000), on standardised features with a ridge. */
final class QuantileRegression {
    /** Iterations per level. Each level starts from the previous one's weights, so few are needed. */
    private static final int ROUNDS = 25;
    /** The penalty on the weights, which keeps the equations solvable when features are nearly equal. */
    private static final double RIDGE = 1e-3;
    /** A feature that varies less is not scaled up, because that would amplify its noise. */
    private static final double MIN_SCALE = 0.01;
    /** Residuals count as at least this share of the targets' deviation, plus {@link #MIN_RESIDUAL}, which bounds a row's weight. */
    private static final double SMOOTHING = 0.005;
    private static final double MIN_RESIDUAL = 1e-3;
    /** Smoothing decreases for levels that fewer than one row in this many exceeds. */
    private static final int TAIL = 10;

    private final double[] means;
    private final double[] scales;
    private final List<double[]> weights = new ArrayList<>();

    QuantileRegression(double[][] features, double[] targets) {
        means = new double[features[0].length];
        scales = new double[means.length];
        Arrays.setAll(means, column -> Stream.of(features).mapToDouble(row -> row[column]).sum() / features.length);
        Arrays.setAll(scales,
                column -> Math.max(MIN_SCALE,
                        deviation(Stream.of(features).mapToDouble(row -> row[column]).toArray())));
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

    /** Reads what {@link #saved} has written. */
    QuantileRegression(byte[] saved) {
        var values = ByteBuffer.wrap(saved).asFloatBuffer();
        int features = (values.remaining() - Quantiles.LEVELS.size()) / (Quantiles.LEVELS.size() + 2);
        means = DoubleStream.generate(values::get).limit(features).toArray();
        scales = DoubleStream.generate(values::get).limit(features).toArray();
        Quantiles.LEVELS.forEach(_ -> weights.add(DoubleStream.generate(values::get).limit(features + 1L).toArray()));
    }

    /** The means, the scales and the weights of each level, as big-endian floats. */
    byte[] saved() {
        var values = Stream.concat(Stream.of(means, scales), weights.stream())
                .flatMapToDouble(Arrays::stream)
                .toArray();
        var bytes = ByteBuffer.allocate(values.length * Float.BYTES);
        Arrays.stream(values).forEach(value -> bytes.putFloat((float) value));
        return bytes.array();
    }

    Quantiles predict(double[] features) {
        var row = standardised(features);
        return Quantiles.rising(weights.stream().mapToDouble(fitted -> dot(fitted, row)).toArray());
    }

    private static double[] improved(double[] fitted, double[][] rows, double[] targets, double level, double spread) {
        // Few rows lie above a high level. With as much smoothing as the median has, its line would lie above them all.
        double least = (SMOOTHING * spread + MIN_RESIDUAL) * Math.min(1, TAIL * (1 - level));
        var left = new double[fitted.length][fitted.length];
        var right = new double[fitted.length];
        for (int n = 0; n < rows.length; n++) {
            var row = rows[n];
            double weight = 1 / (least + Math.abs(targets[n] - dot(fitted, row)));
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

    /** The standardised features, after a 1 for the intercept. */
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
