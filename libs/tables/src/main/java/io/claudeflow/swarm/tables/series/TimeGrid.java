package io.claudeflow.swarm.tables.series;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Puts times on equal steps. Several may share a step, and steps may stay empty.
 *
 * @param steps the step of each time
 * @param moved how many times are not at their step
 */
record TimeGrid(double first, double stride, int[] steps, long moved) {
    /** A time that is within this share of a step counts as being at it. */
    private static final double JITTER = 0.1;
    private static final int GROUPS = 8;

    /** The stride is the median distance. While that leaves more than two thirds of the steps empty, it is doubled. */
    static TimeGrid of(double[] times) {
        var sorted = Arrays.stream(times).sorted().distinct().toArray();
        var distances = IntStream.range(1, sorted.length)
                .mapToDouble(at -> sorted[at] - sorted[at - 1])
                .sorted()
                .toArray();
        double stride = distances.length == 0
                ? 1
                : Math.max(1, Math.rint(distances[(distances.length - 1) / 2] * 1e6)) / 1e6;
        double span = sorted[sorted.length - 1] - sorted[0];
        double median = stride;
        double mean = span / Arrays.stream(distances).map(distance -> Math.rint(distance / median)).sum();
        // A clock with jitter has its true rate only over the whole series.
        if (Arrays.stream(sorted).allMatch(time -> near(time - sorted[0], mean))
                && !Arrays.stream(sorted).allMatch(time -> near(time - sorted[0], median))) {
            stride = mean;
        }
        while (span / stride >= 3.0 * sorted.length) {
            double least = 2 * stride;
            var longer = Arrays.stream(distances).filter(distance -> distance >= least).toArray();
            // Rows that come in groups, such as one for each host, get a step for each group.
            stride = longer.length >= GROUPS && longer[longer.length - 1] < 2 * longer[0]
                    ? (sorted[IntStream.range(1, sorted.length)
                            .filter(at -> sorted[at] - sorted[at - 1] >= least)
                            .max()
                            .orElseThrow()] - sorted[0]) / longer.length
                    : least;
        }
        return on(times, sorted[0], stride);
    }

    private static TimeGrid on(double[] times, double first, double stride) {
        return new TimeGrid(first, stride,
                Arrays.stream(times).mapToInt(time -> (int) Math.round((time - first) / stride)).toArray(),
                Arrays.stream(times).filter(time -> !near(time - first, stride)).count());
    }

    private static boolean near(double offset, double stride) {
        return Math.abs(Math.IEEEremainder(offset, stride)) <= JITTER * stride;
    }
}
