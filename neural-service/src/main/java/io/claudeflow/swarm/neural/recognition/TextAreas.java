package io.claudeflow.swarm.neural.recognition;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The areas with text in a picture. They follow from the detection model's map, which marks the core of each area: Liao et al., "Real-time Scene Text
 * Detection with Differentiable Binarization", 2020. The two probabilities are those of the model's inference.yml.
 *
 * @param direction the direction of most text in radians. The text may also run in the opposite direction, which the map does not show
 * @param boxes in the map's coordinates, each facing that direction
 */
record TextAreas(double direction, List<Box> boxes) {
    private static final float MIN_PIXEL = 0.2f;
    private static final double MIN_MEAN = 0.45;
    private static final int MIN_PIXELS = 8;
    /** The ratio by which a core grows to its area. */
    private static final double UNCLIP = 1.5;
    private static final int MAX_AREAS = 3_000;
    /** Only a core that is this many times as long as it is high shows a direction. */
    private static final double LONG = 3;

    /** Pixels of the map that touch each other, as indexes into the map. */
    private record Core(int[] pixels, int columns) {
        /** The box along the core's principal axis. */
        Box alongAxis() {
            double meanX = Arrays.stream(pixels).map(pixel -> pixel % columns).average().orElseThrow();
            double meanY = Arrays.stream(pixels).map(pixel -> pixel / columns).average().orElseThrow();
            double spread = 0;
            double covariance = 0;
            for (int pixel : pixels) {
                double x = pixel % columns - meanX;
                int row = pixel / columns;
                double y = row - meanY;
                spread += x * x - y * y;
                covariance += x * y;
            }
            return along(Math.atan2(2 * covariance, spread) / 2);
        }

        /** The smallest box of that direction around the centres of the pixels. */
        Box along(double direction) {
            double cos = Math.cos(direction);
            double sin = Math.sin(direction);
            double left = Double.MAX_VALUE;
            double right = -Double.MAX_VALUE;
            double top = Double.MAX_VALUE;
            double bottom = -Double.MAX_VALUE;
            for (int pixel : pixels) {
                int row = pixel / columns;
                double x = pixel % columns + 0.5;
                double y = row + 0.5;
                left = Math.min(left, x * cos + y * sin);
                right = Math.max(right, x * cos + y * sin);
                top = Math.min(top, y * cos - x * sin);
                bottom = Math.max(bottom, y * cos - x * sin);
            }
            return new Box((left + right) / 2, (top + bottom) / 2, right - left, bottom - top, 0).seenFrom(-direction);
        }
    }

    /** @param map for each pixel, row by row, the probability that it belongs to a core. The method overwrites the array */
    static TextAreas of(float[] map, int columns) {
        var cores = cores(map, columns);
        var axes = cores.stream().map(Core::alongAxis).toList();
        double direction = direction(axes.stream().filter(TextAreas::isLong).toList());
        return new TextAreas(direction,
                IntStream.range(0, cores.size())
                        .mapToObj(at -> isLong(axes.get(at)) ? axes.get(at) : cores.get(at).along(direction))
                        .filter(core -> core.width() >= 1 && core.height() >= 1)
                        .map(core -> grown(core).facing(direction))
                        .toList());
    }

    private static boolean isLong(Box core) {
        return core.width() >= LONG * (core.height() + 1);
    }

    /** The mean direction of the boxes that agree with most others. Long boxes count more. */
    private static double direction(List<Box> boxes) {
        double rough = meanDirection(boxes);
        return meanDirection(boxes.stream().filter(box -> !box.crosses(rough)).toList());
    }

    /** Angles are doubled for the mean, so that opposite directions count as one. */
    private static double meanDirection(List<Box> boxes) {
        return Math.atan2(boxes.stream().mapToDouble(box -> box.width() * Math.sin(2 * box.angle())).sum(),
                boxes.stream().mapToDouble(box -> box.width() * Math.cos(2 * box.angle())).sum()) / 2;
    }

    /** The area around a core, by equation 10 of the paper. */
    private static Box grown(Box core) {
        double margin = UNCLIP * core.width() * core.height() / (2 * (core.width() + core.height()));
        return new Box(core.x(), core.y(), core.width() + 2 * margin, core.height() + 2 * margin, core.angle());
    }

    /** Fills each core from its first pixel, and clears the pixels in the map that the filling has reached. */
    private static List<Core> cores(float[] map, int columns) {
        var cores = new ArrayList<Core>();
        var reached = new int[map.length];
        for (int start = 0; start < map.length; start++) {
            if (!(map[start] > MIN_PIXEL)) {
                continue;
            }
            double sum = map[start];
            map[start] = 0;
            reached[0] = start;
            int count = 1;
            for (int next = 0; next < count; next++) {
                int pixel = reached[next];
                int column = pixel % columns;
                for (int neighbour : new int[]{pixel - columns, pixel + columns, column > 0 ? pixel - 1 : -1,
                    column < columns - 1 ? pixel + 1 : -1}) {
                    if (neighbour >= 0 && neighbour < map.length && map[neighbour] > MIN_PIXEL) {
                        sum += map[neighbour];
                        map[neighbour] = 0;
                        reached[count++] = neighbour;
                    }
                }
            }
            if (count >= MIN_PIXELS && sum / count >= MIN_MEAN) {
                cores.add(new Core(Arrays.copyOf(reached, count), columns));
            }
        }
        return cores.stream().sorted(Comparator.comparingInt(core -> -core.pixels().length)).limit(MAX_AREAS).toList();
    }
}
