package io.claudeflow.swarm.neural.training;

import io.claudeflow.swarm.neural.model.Limits;
import io.claudeflow.swarm.neural.model.ModelType;
import io.claudeflow.swarm.neural.model.ModelVersion;
import io.claudeflow.swarm.neural.series.Autoregression;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Teaches a model the next {@code outputs} values of series from the last {@code inputs}. */
public record SeriesDataset(List<double[]> series, int inputs, int outputs) implements Dataset {
    public static final int MAX_SERIES = 1_024;
    private static final int MIN_SAMPLES = 8;
    /** The limit of window plus horizon in a round, because the sums that replicas exchange grow with its square. */
    public static final int WIDEST_IN_ROUNDS = 256;
    private static final int KEPT_VALUES = 200_000;
    /** The most samples in each part. If there are more, a random subset is used. */
    private static final double MAX_SAMPLES = 65_536;

    /** The length at which each part of a series has some samples. */
    public static int shortest(int inputs, int outputs) {
        return Math.max(Math.ceilDiv(5 * (inputs + outputs + MIN_SAMPLES), 3), 5 * (outputs + MIN_SAMPLES));
    }

    @Override
    public void check(ModelType type) {
        if (!teaches(type)) {
            throw Limits.invalid("series",
                    "train models of type prediction and pattern-recognition, not " + type.word());
        }
        Limits.count("series", series.size(), 1, MAX_SERIES);
        for (int at = 0; at < series.size(); at++) {
            var field = "series[" + at + "]";
            if (series.get(at).length < shortest(inputs, outputs)) {
                throw Limits.invalid(field, "has " + series.get(at).length + " values; window " + inputs
                        + " and horizon " + outputs + " need " + shortest(inputs, outputs)
                        + ". Use a longer series, or a smaller window or horizon");
            }
            Limits.series(field, series.get(at), 0);
        }
    }

    @Override
    public boolean centred() {
        return true;
    }

    /** A sample's target lies within the part; its input may reach back into the previous one. */
    @Override
    public List<Sample> samples(Part part) {
        double share = MAX_SAMPLES
                / series.stream().mapToInt(values -> part.end(values.length) - part.begin(values.length)).sum();
        var random = new Random(0);
        var samples = new ArrayList<Sample>();
        for (var values : series) {
            double scale = deviation(Arrays.copyOf(values, Part.TRAINING.end(values.length)));
            for (int origin = Math.max(inputs, part.begin(values.length)); origin + outputs <= part
                    .end(values.length); origin++) {
                if (samples.isEmpty() || random.nextDouble() < share) {
                    samples.add(new Window(values, origin, outputs, scale));
                }
            }
        }
        return samples;
    }

    @Override
    public Dataset after(@Nullable Dataset earlier) {
        var all = new ArrayDeque<>(earlier instanceof SeriesDataset before ? before.series : List.of());
        all.addAll(series);
        int values = all.stream().mapToInt(one -> one.length).sum();
        while (values > KEPT_VALUES) {
            values -= all.remove().length;
        }
        return new SeriesDataset(List.copyOf(all), inputs, outputs);
    }

    @Override
    public Optional<Dataset> fitted(ModelVersion version) {
        if (!teaches(version.type())) {
            return Optional.empty();
        }
        int window = version.signature().inputs().getFirst().width();
        int horizon = version.signature().outputs().getFirst().width();
        var usable = series.stream().filter(values -> values.length >= shortest(window, horizon)).toList();
        return usable.isEmpty() || window + horizon > WIDEST_IN_ROUNDS
                ? Optional.empty()
                : Optional.of(new SeriesDataset(usable, window, horizon));
    }

    private static boolean teaches(ModelType type) {
        return type == ModelType.PREDICTION || type == ModelType.PATTERN_RECOGNITION;
    }

    /** The standard deviation, or 1 for a constant series. */
    private static double deviation(double[] values) {
        var all = Arrays.stream(values).summaryStatistics();
        return all.getMin() == all.getMax()
                ? 1
                : Math.sqrt(Arrays.stream(values).map(value -> Math.pow(value - all.getAverage(), 2)).sum()
                        / values.length);
    }

    private record Window(double[] values, int origin, int horizon, double scale) implements Sample {
        @Override
        public float[] input(int width) {
            return Autoregression.window(values, origin, width);
        }

        @Override
        public float[] target() {
            return Autoregression.window(values, origin + horizon, horizon);
        }
    }
}
